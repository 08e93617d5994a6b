package io.stretchc.real;

import static org.awaitility.Awaitility.await;

import io.nats.client.Connection;
import io.nats.client.Nats;
import io.nats.client.Options;
import java.time.Duration;

/** A NATS connection for try-with-resources. */
record TestClient(Connection connection) implements AutoCloseable {
    /** Connects, retrying until a server accepts the client. */
    static TestClient connect(Options options) {
        return new TestClient(await().pollInterval(Duration.ofMillis(200))
                .ignoreExceptions()
                .until(() -> Nats.connect(options), c -> c.getStatus() == Connection.Status.CONNECTED));
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
