package io.stretchc.nats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.api.StreamConfiguration;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.observe.messages.RawHeaders;
import io.stretchc.real.Binaries;
import io.stretchc.real.RealServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class MessageScanIT {
    private static final int PORT = 27_382;

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void endsWhenItsLastMessagesAreGone(int kept, @TempDir Path home) throws Exception {
        Files.writeString(
                home.resolve("server.conf"), "listen: 127.0.0.1:%d\njetstream { store_dir: store }\n".formatted(PORT));
        try (RealServer server = RealServer.start(Binaries.of("2.15.4"), home, "server.conf", home, Map.of());
                JnatsQuery query = await().ignoreException(QueryFault.class)
                        .until(
                                () -> JnatsQuery.connect(
                                        new ConnectionSettings(List.of("nats://127.0.0.1:" + PORT), null, null)),
                                Objects::nonNull)) {
            assertThat(server.isAlive()).isTrue();
            var account = new JetStreamClient(query.connection(), "$JS.API");
            account.management()
                    .addStream(StreamConfiguration.builder().name("S").build());
            for (int sequence = 1; sequence <= 3; sequence++) {
                account.publish("S", "message");
                if (sequence > kept) {
                    account.management().deleteMessage("S", sequence);
                }
            }

            int read = 0;
            var leader = new MessageReader(query, MessageReader.LOCAL_API, "S", Duration.ofSeconds(10));
            try (var scan = new MessageScan(account, leader, 1, 3, 1)) {
                while (scan.next().isPresent()) {
                    read++;
                }
            }

            assertThat(read).isEqualTo(kept);
        }
    }

    @Test
    void readsAnySubjectAndHeaders(@TempDir Path home) throws Exception {
        Files.writeString(
                home.resolve("server.conf"), "listen: 127.0.0.1:%d\njetstream { store_dir: store }\n".formatted(PORT));
        try (RealServer server = RealServer.start(Binaries.of("2.15.4"), home, "server.conf", home, Map.of());
                JnatsQuery query = await().ignoreException(QueryFault.class)
                        .until(
                                () -> JnatsQuery.connect(
                                        new ConnectionSettings(List.of("nats://127.0.0.1:" + PORT), null, null)),
                                Objects::nonNull)) {
            assertThat(server.isAlive()).isTrue();
            var account = new JetStreamClient(query.connection(), "$JS.API");
            account.management()
                    .addStream(StreamConfiguration.builder()
                            .name("S")
                            .subjects("s.*")
                            .build());
            String subject = "s.caf\u00e9";
            List<String> lines =
                    List.of("Name: \u00c3\u00bc", "\u00ff: value", "no colon", "Two words: \u0000", ": none");
            for (String line : lines) {
                new JnatsRawStream(account, "S").publish(subject, new RawHeaders(List.of(line)), new byte[1]);
            }

            var leader = new MessageReader(query, MessageReader.LOCAL_API, "S", Duration.ofSeconds(10));
            try (var scan = new MessageScan(account, leader, 1, lines.size(), 1)) {
                for (String line : lines) {
                    MessageScan.Entry entry = scan.next().orElseThrow();
                    assertThat(entry.subject()).isEqualTo(subject);
                    assertThat(entry.headers().lines()).startsWith(line);
                }
            }
        }
    }
}
