package io.stretchc.backups.store;

import io.stretchc.cluster.observe.ClusterQuery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;

/**
 * Fakes the account {@code APP} with one stream {@code foo} of 40 messages. Its archive was written by nats-server
 * 2.15.1.
 */
public final class FakeAccounts implements Accounts {
    static final byte[] ARCHIVE = archive();

    /** The response to {@code STREAM.SNAPSHOT}. */
    static final String SNAPSHOT = "{\"config\":{\"name\":\"foo\",\"num_replicas\":3},"
            + "\"state\":{\"messages\":40,\"bytes\":4000,\"first_seq\":1,\"last_seq\":40}}";

    /** The exceptions that the next transfers throw, one each. */
    final Queue<Exception> failures = new ArrayDeque<>();

    /** The {@code STREAM.RESTORE} requests so far. */
    final List<String> requests = new ArrayList<>();

    final ByteArrayOutputStream restored = new ByteArrayOutputStream();
    String restoreAnswer = "{}";

    /** The response to {@code STREAM.INFO}; empty to let the request time out. */
    String info = info(40);

    byte[] archive = ARCHIVE;
    int snapshots;

    static String info(int messages) {
        return "{\"config\":{\"name\":\"foo\",\"num_replicas\":3},\"state\":{\"messages\":" + messages + "}}";
    }

    @Override
    public ClusterQuery query(String account) {
        return new ClusterQuery() {
            @Override
            public List<String> askAll(String subject, String payload, Duration chunkTimeout, Duration deadline) {
                throw new UnsupportedOperationException(subject);
            }

            @Override
            public Reply ask(String subject, String payload, Duration deadline) {
                return switch (subject) {
                    case "$JS.API.STREAM.INFO.foo" -> info.isEmpty() ? new Reply.TimedOut() : new Reply.Answer(info);
                    case "$JS.API.CONSUMER.LIST.foo" -> new Reply.Answer("{\"consumers\":[],\"total\":0}");
                    default -> new Reply.NobodyThere();
                };
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Transfer transfer(String account) {
        return new Transfer() {
            @Override
            public String snapshot(
                    String stream, Scope scope, int chunkBytes, int windowBytes, Duration chunkTimeout, Sink sink)
                    throws TransferException, IOException {
                snapshots++;
                for (int at = 0; at < archive.length; at += chunkBytes) {
                    sink.accept(Arrays.copyOfRange(archive, at, Math.min(archive.length, at + chunkBytes)));
                    failOnce();
                }
                return SNAPSHOT;
            }

            @Override
            public String restore(String stream, String request, Duration unpackTimeout, Source source)
                    throws TransferException, IOException {
                failOnce();
                requests.add(stream + " " + request);
                for (byte[] bytes = source.nextChunk(100); bytes.length > 0; bytes = source.nextChunk(100)) {
                    restored.writeBytes(bytes);
                }
                return restoreAnswer;
            }

            @Override
            public void close() {}
        };
    }

    private void failOnce() throws TransferException, IOException {
        Exception failure = failures.poll();
        if (failure instanceof TransferException transfer) {
            throw transfer;
        }
        if (failure instanceof IOException io) {
            throw io;
        }
    }

    private static byte[] archive() {
        try (InputStream in = Objects.requireNonNull(
                FakeAccounts.class.getResourceAsStream("/io/stretchc/backups/archive/messages.s2"))) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
