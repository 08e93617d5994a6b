package io.stretchc.nats;

import io.nats.client.Connection;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.JetStreamOptions;
import io.nats.client.JetStreamSubscription;
import io.nats.client.Message;
import io.nats.client.PullSubscribeOptions;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.StreamInfo;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.system.Threads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * JetStream requests of an account. They are repeated until they are answered, since a cluster does not answer between
 * two leaders.
 */
public record JetStreams(Connection connection, String apiPrefix) {
    private static final Duration ANSWER = Duration.ofSeconds(4);
    private static final int NOT_FOUND = 10059;
    private static final int NO_JETSTREAM = 10039;

    /** The name of the connected cluster; empty if the server has none. */
    public String cluster() {
        String name = connection.getServerInfo().getCluster();
        return name == null ? "" : name;
    }

    /** The content of a message. */
    public static String text(Message message) {
        return new String(message.getData(), StandardCharsets.UTF_8);
    }

    /** The subject of a request. */
    public String api(String rest) {
        return apiPrefix + "." + rest;
    }

    /** The management requests of the library. */
    public JetStreamManagement manage() throws IOException {
        return connection.jetStreamManagement(options());
    }

    /** The messages of a pull consumer. */
    public JetStreamSubscription messages(String stream, String consumer) throws IOException, JetStreamApiException {
        return connection.jetStream(options()).subscribe(null, PullSubscribeOptions.fastBind(stream, consumer));
    }

    private JetStreamOptions options() {
        var options = JetStreamOptions.builder().requestTimeout(ANSWER);
        return (apiPrefix.equals(Login.JETSTREAM) ? options : options.prefix(apiPrefix)).build();
    }

    /** The sequence up to which a consumer has every message acknowledged; empty if its leader does not answer. */
    public OptionalLong floor(String stream, String consumer) {
        try {
            ConsumerInfo info = manage().getConsumerInfo(stream, consumer);
            return OptionalLong.of(info.getAckFloor().getStreamSequence());
        } catch (IOException | JetStreamApiException | IllegalStateException e) {
            return OptionalLong.empty();
        }
    }

    /** A stream; empty if there is no stream of this name. */
    public Optional<StreamInfo> stream(String name, Duration patience) throws QueryFault {
        return retry("The stream " + Messages.of(name), patience, () -> {
            try {
                return Optional.of(manage().getStreamInfo(name));
            } catch (JetStreamApiException e) {
                if (e.getApiErrorCode() == NOT_FOUND) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** A request of the library. */
    public interface Request<T> {
        T make() throws IOException, JetStreamApiException;
    }

    /** Repeats a request until there is an answer. A refusal that will not change is a fault at once. */
    public <T> T retry(String what, Duration patience, Request<T> request) throws QueryFault {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            String why;
            try {
                return request.make();
            } catch (JetStreamApiException e) {
                why = Messages.plain(String.valueOf(e.getErrorDescription()));
                if (e.getErrorCode() < 500 || e.getApiErrorCode() == NO_JETSTREAM) {
                    throw QueryFault.lost(
                            what + " was refused by the cluster: " + why + " (" + e.getApiErrorCode() + ").");
                }
            } catch (IOException | IllegalStateException e) {
                why = "there is no answer";
            }
            if (System.nanoTime() > end) {
                throw QueryFault.lost(what + " is not available: " + why + ".");
            }
            pause(300, () -> QueryFault.lost("Interrupted while asking the cluster."));
        }
    }

    /** Waits for a while; an interruption is a fault. */
    static <E extends Exception> void pause(long millis, Supplier<E> interrupted) throws E {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw Threads.interrupted(interrupted.get());
        }
    }
}
