package io.stretchc.real;

import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.Dispatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes every server receive the chunks of a restore. The nats CLI sends its first chunk only once, and fails if its
 * server has not yet learned which server subscribes to it.
 */
final class RestoreInterest implements AutoCloseable {
    private static final String CHUNKS = "$JS.SNAPSHOT.RESTORE.>";
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<TestClient> clients = new ArrayList<>();

    /** Subscribes on each server, and waits until all servers know all of these subscriptions. */
    RestoreInterest(LabEnv account) {
        var probes = new ArrayList<String>();
        for (String url : account.urls().split(",", -1)) {
            probes.add(subscribe(account, url));
        }
        for (TestClient client : clients) {
            for (String probe : probes) {
                await().until(() -> client.connection().request(probe, new byte[0], TIMEOUT) != null);
            }
        }
    }

    /** Returns a subject that responds. Routes announce it after the subscription to the chunks. */
    private String subscribe(LabEnv account, String url) {
        TestClient client = TestClient.connect(RealCluster.clientOptions(url)
                .userInfo(account.user(), account.password())
                .build());
        clients.add(client);
        Connection connection = client.connection();
        String probe = connection.createInbox();
        Dispatcher dispatcher = connection.createDispatcher();
        dispatcher.subscribe(CHUNKS, chunk -> {});
        dispatcher.subscribe(probe, request -> connection.publish(request.getReplyTo(), new byte[0]));
        return probe;
    }

    @Override
    public void close() {
        clients.forEach(TestClient::close);
    }
}
