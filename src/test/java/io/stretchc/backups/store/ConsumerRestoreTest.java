package io.stretchc.backups.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.backups.archive.ArchiveContents;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server's check for orphans can delete the consumers of an archive before they are assigned. */
class ConsumerRestoreTest {
    private static final String DURABLE = "{\"durable_name\":\"billing\",\"deliver_policy\":\"all\"}";

    @TempDir
    private Path home = Path.of("");

    @Test
    void consumerThatTheServerDeletedIsRecreatedAtItsPosition() throws Exception {
        var account = new Account(Integer.MAX_VALUE);
        var restore = new ConsumerRestore(backupWith(List.of(saved(DURABLE))));

        assertThat(restore.createMissing(account)).isEmpty();

        assertThat(account.creations).singleElement().asString().contains("\"opt_start_seq\":8");
        assertThat(restore.remarks()).singleElement().asString().contains("`billing`");
    }

    @Test
    void consumerThatIsAssignedLateIsLeftAlone() throws Exception {
        var account = new Account(10);
        var restore = new ConsumerRestore(backupWith(List.of(saved(DURABLE))));

        assertThat(restore.createMissing(account)).isEmpty();

        assertThat(account.creations).isEmpty();
        assertThat(restore.remarks()).isEmpty();
    }

    @Test
    void expiredEphemeralConsumerIsNotMissed() throws Exception {
        var account = new Account(Integer.MAX_VALUE);
        var restore = new ConsumerRestore(backupWith(List.of(saved("{}"))));

        assertThat(restore.createMissing(account)).isEmpty();

        assertThat(account.creations).isEmpty();
        assertThat(restore.remarks()).isEmpty();
    }

    @Test
    void deletedConsumerWithoutSavedSettingsIsNamed() throws Exception {
        var restore = new ConsumerRestore(backupWith(List.of()));

        restore.createMissing(new Account(Integer.MAX_VALUE));

        assertThat(restore.unrecoverable()).containsExactly("billing");
    }

    private static BackupManifest.Consumer saved(String config) {
        var position = new BackupManifest.Position(7, 7);
        return new BackupManifest.Consumer("billing", position, position, config);
    }

    /** Returns a backup whose archive has the consumer {@code billing}, and whose manifest has the given ones. */
    private StoredBackup.Verified backupWith(List<BackupManifest.Consumer> consumers) throws Exception {
        try (var directory = BackupDirectory.open(home.toString())) {
            var target = new StreamBackups.Target("APP", "foo", "STRETCH", new ServerVersion(2, 15, 1), List.of());
            var settings = new StreamBackups.Settings(100, 1000, Duration.ofSeconds(1));
            new StreamBackups(directory, new FakeAccounts(), InstantSource.fixed(Instant.EPOCH), settings)
                    .backUp(target, bytes -> {});
        }
        StoredBackup.Verified backup = new StoredBackup(home.resolve("APP/foo")).verify();
        BackupManifest saved = backup.manifest().orElseThrow();
        var manifest = new BackupManifest(
                saved.account(),
                saved.stream(),
                saved.cluster(),
                saved.version(),
                saved.format(),
                saved.createdAt(),
                saved.state(),
                saved.fingerprint(),
                saved.files(),
                saved.config(),
                consumers,
                List.of());
        var contents = new ArchiveContents(saved.format(), Set.of("billing"), 40, 40);
        return new StoredBackup.Verified(
                backup.directory(), backup.archive(), backup.file(), Optional.of(manifest), contents, backup.sha256());
    }

    /** An account whose stream lists its consumer after a number of requests. */
    private static final class Account implements ClusterQuery {
        private final List<String> creations = new ArrayList<>();
        private int listingsWithoutConsumer;

        Account(int listingsWithoutConsumer) {
            this.listingsWithoutConsumer = listingsWithoutConsumer;
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            return switch (subject) {
                case "$JS.API.STREAM.INFO.foo" -> new Reply.Answer(FakeAccounts.info(40));
                case "$JS.API.CONSUMER.NAMES.foo" -> listConsumers();
                case "$JS.API.CONSUMER.CREATE.foo.billing" -> create(payload);
                default -> new Reply.NobodyThere();
            };
        }

        private Reply listConsumers() {
            listingsWithoutConsumer--;
            return new Reply.Answer(
                    listingsWithoutConsumer < 0
                            ? "{\"consumers\":[\"billing\"],\"total\":1}"
                            : "{\"consumers\":[],\"total\":0}");
        }

        private Reply create(String request) {
            creations.add(request);
            return new Reply.Answer("{}");
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            throw new UnsupportedOperationException(subject);
        }

        @Override
        public void close() {}
    }
}
