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
import io.stretchc.lab.load.Answer;
import io.stretchc.lab.load.LoadSite;
import io.stretchc.lab.load.LoadTransport;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.JetStreams;
import io.stretchc.nats.ServerAddress;
import io.stretchc.platform.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The connection of a site's writers. Without a connection, messages are refused at once and not kept for later. */
final class JnatsLine implements LoadTransport.Line {
    private static final Answer NOBODY = new Answer.Refused("nobody listens (503)");
    private final LoadSite site;
    private final LoadTransport.Watcher watcher;
    private final AtomicReference<@Nullable Connection> connection = new AtomicReference<>();
    private final AtomicReference<String> place = new AtomicReference<>("");

    JnatsLine(LoadSite site, LoadTransport.Watcher watcher) {
        this.site = site;
        this.watcher = watcher;
    }

    Options.Builder options(Options.Builder options) {
        return options.ignoreDiscoveredServers()
                .reconnectBufferSize(0)
                .reportNoResponders()
                .requestCleanupInterval(Duration.ofMillis(500))
                .connectionListener((c, event) -> {
                    if (event == Events.CONNECTED || event == Events.RECONNECTED) {
                        at(c);
                    }
                });
    }

    void over(Connection made) {
        connection.set(made);
        at(made);
    }

    /** Reports the connected server, once for each change. */
    private void at(Connection c) {
        String url = c.getConnectedUrl();
        if (url == null || url.equals(place.getAndSet(url))) {
            return;
        }
        String name = c.getServerInfo() == null ? null : c.getServerInfo().getServerName();
        watcher.connected(name == null ? ServerAddress.shown(url) : name, home(url));
    }

    private boolean home(String url) {
        for (String own : site.servers()) {
            try {
                ServerAddress a = ServerAddress.of(own);
                ServerAddress b = ServerAddress.of(url);
                if (a.host().equals(b.host()) && a.port() == b.port()) {
                    return true;
                }
            } catch (CredentialsException e) {
                // an address that is not valid belongs to no site
            }
        }
        return false;
    }

    @Override
    public CompletionStage<Answer> send(
            String stream, String subject, String messageId, String text, Duration patience) {
        Connection c = connection.get();
        if (c == null) {
            return CompletableFuture.completedFuture(new Answer.Refused("no connection"));
        }
        Message message = NatsMessage.builder()
                .subject(subject)
                .headers(new Headers().put("Nats-Msg-Id", messageId))
                .data(text.getBytes(StandardCharsets.UTF_8))
                .build();
        try {
            return c.requestWithTimeout(message, patience.plusSeconds(1))
                    .orTimeout(patience.toNanos(), TimeUnit.NANOSECONDS)
                    .handle((reply, fault) -> reply == null ? silence(fault) : read(reply));
        } catch (IllegalStateException e) { // the library throws this while it has no server
            return CompletableFuture.completedFuture(new Answer.Refused("no connection"));
        }
    }

    private static Answer silence(@Nullable Throwable fault) {
        Throwable cause = fault instanceof CompletionException && fault.getCause() != null ? fault.getCause() : fault;
        boolean nobody = cause instanceof JetStreamStatusException status
                && status.getStatus().getCode() == Status.NO_RESPONDERS_CODE;
        return nobody ? NOBODY : new Answer.Silent();
    }

    private static Answer read(Message reply) {
        if (reply.isStatusMessage()) {
            return NOBODY;
        }
        JsonNode ack = JsonText.tree(JetStreams.text(reply));
        long sequence = ack.path("seq").asLong();
        if (ack.has("error")) {
            return new Answer.Refused(
                    Messages.plain(ack.path("error").path("description").asText("an error")));
        }
        return sequence > 0
                ? new Answer.Stored(
                        ack.path("stream").asText(),
                        sequence,
                        ack.path("duplicate").asBoolean())
                : new Answer.Silent();
    }
}
