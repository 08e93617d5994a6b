package io.stretchc.lab.nats;

import com.fasterxml.jackson.databind.JsonNode;
import io.nats.client.Connection;
import io.nats.client.ConnectionListener.Events;
import io.nats.client.JetStreamStatusException;
import io.nats.client.Message;
import io.nats.client.Options;
import io.nats.client.impl.Headers;
import io.nats.client.impl.NatsMessage;
import io.nats.client.support.Status;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.lab.load.PublishResult;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.nats.ServerAddress;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The connection of one site's writers. While it is down, messages are refused at once instead of being buffered. */
final class JnatsPublisher implements LoadTransport.Publisher {
    private static final PublishResult NO_RESPONDERS = new PublishResult.Refused("no responders (503)");
    private final LoadSite site;
    private final LoadTransport.ConnectionListener listener;
    private final AtomicReference<@Nullable Connection> connection = new AtomicReference<>();
    private final AtomicReference<String> connectedUrl = new AtomicReference<>("");

    JnatsPublisher(LoadSite site, LoadTransport.ConnectionListener listener) {
        this.site = site;
        this.listener = listener;
    }

    Options.Builder configure(Options.Builder options) {
        return options.ignoreDiscoveredServers()
                .reconnectBufferSize(0)
                .reportNoResponders()
                .requestCleanupInterval(Duration.ofMillis(500))
                .connectionListener((nats, event) -> {
                    if (event == Events.CONNECTED || event == Events.RECONNECTED) {
                        reportConnectedServer(nats);
                    }
                });
    }

    void attach(Connection established) {
        connection.set(established);
        reportConnectedServer(established);
    }

    /** Reports the connected server, once for each change. */
    private void reportConnectedServer(Connection nats) {
        String url = nats.getConnectedUrl();
        if (url == null || url.equals(connectedUrl.getAndSet(url))) {
            return;
        }
        String name = nats.getServerInfo() == null ? null : nats.getServerInfo().getServerName();
        listener.connected(name == null ? ServerAddress.forDisplay(url) : name, isInOwnSite(url));
    }

    private boolean isInOwnSite(String url) {
        for (String siteUrl : site.servers()) {
            try {
                ServerAddress siteAddress = ServerAddress.parse(siteUrl);
                ServerAddress connectedAddress = ServerAddress.parse(url);
                if (siteAddress.host().equals(connectedAddress.host())
                        && siteAddress.port() == connectedAddress.port()) {
                    return true;
                }
            } catch (CredentialsException e) {
                // An invalid address belongs to no site.
            }
        }
        return false;
    }

    @Override
    public CompletionStage<PublishResult> publish(
            String stream, String subject, String messageId, String text, Duration timeout) {
        Connection nats = connection.get();
        if (nats == null) {
            return CompletableFuture.completedFuture(new PublishResult.Refused("no connection"));
        }
        Message message = NatsMessage.builder()
                .subject(subject)
                .headers(new Headers().put("Nats-Msg-Id", messageId))
                .data(text.getBytes(StandardCharsets.UTF_8))
                .build();
        try {
            return nats.requestWithTimeout(message, timeout.plusSeconds(1))
                    .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
                    .handle((reply, failure) -> reply == null ? resultOfFailure(failure) : resultOfReply(reply));
        } catch (IllegalStateException e) { // The client library throws this while it is disconnected.
            return CompletableFuture.completedFuture(new PublishResult.Refused("no connection"));
        }
    }

    private static PublishResult resultOfFailure(@Nullable Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        boolean noResponders = cause instanceof JetStreamStatusException status
                && status.getStatus().getCode() == Status.NO_RESPONDERS_CODE;
        return noResponders ? NO_RESPONDERS : new PublishResult.NoResponse();
    }

    private static PublishResult resultOfReply(Message reply) {
        if (reply.isStatusMessage()) {
            return NO_RESPONDERS;
        }
        JsonNode ack = JsonText.parseOrMissing(JetStreamClient.payloadText(reply));
        long sequence = ack.path("seq").asLong();
        if (ack.has("error")) {
            return new PublishResult.Refused(
                    Messages.sanitize(ack.path("error").path("description").asText("unknown error")));
        }
        return sequence > 0
                ? new PublishResult.Stored(
                        ack.path("stream").asText(),
                        sequence,
                        ack.path("duplicate").asBoolean())
                : new PublishResult.NoResponse();
    }
}
