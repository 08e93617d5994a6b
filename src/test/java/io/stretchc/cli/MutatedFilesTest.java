package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.backups.store.BackupDirectory;
import io.stretchc.backups.store.FakeAccounts;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.backups.store.StreamBackups;
import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.LostSite;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Mutates every kind of input file at random. Each command must end with a documented exit code, never with an internal
 * error. Half of the files get a valid checksum, so that the code behind that check is reached too.
 */
class MutatedFilesTest {
    private static final String CLOSED_PORT_URL = "nats://127.0.0.1:1";
    private static final String STRETCH = "topologies/stretch.yaml";
    private static final Path PLAN = Path.of("src/test/golden/plan/recover-2.10.27.yaml");
    private static final List<String> FRAGMENTS = List.of(
            "0",
            "-1",
            "99999999999999999999",
            "null",
            "true",
            "[]",
            "{}",
            "\"\"",
            "\"",
            "\n",
            "\u0000",
            "é",
            "1e999",
            ",",
            "-",
            "  ",
            "&a *a",
            "us_1",
            "2.12.15");

    @TempDir
    private static Path home = Path.of("");

    /** A kind of input file, with a valid example and the commands that read it. */
    enum Kind {
        TOPOLOGY(
                "t.yaml",
                "validate FILE",
                "simulate FILE",
                "arbiter FILE --site us --check --out HOME/out",
                "diff FILE " + MutatedFilesTest.STRETCH,
                "diff " + MutatedFilesTest.STRETCH + " FILE"),
        CONFIGURATION("n.conf", "import FILE", "diff FILE " + MutatedFilesTest.STRETCH),
        PLAN("p.yaml", "show FILE", "show FILE --format html", "show FILE --format shell", "apply FILE --dry-run"),
        JOURNAL("j.jsonl", "show " + MutatedFilesTest.PLAN + " --journal FILE"),
        SNAPSHOT(
                "s.json",
                "status " + STRETCH + " --snapshot FILE",
                "plan recover --lost us " + STRETCH + " --snapshot FILE",
                "verify " + STRETCH + " --snapshot FILE",
                "ok-to-stop us_1 " + STRETCH + " --snapshot FILE",
                "plan failback " + STRETCH + " --snapshot FILE",
                "diff FILE " + STRETCH),
        LEDGER("l.jsonl", "lab audit --ledger FILE --patience 1s --user a --password b -s " + CLOSED_PORT_URL),
        ARCHIVE("a.zip", "observe --archive FILE"),
        CONTEXT("c.json", "observe --context FILE -s " + CLOSED_PORT_URL),
        CREDS("u.creds", "observe --creds FILE -s " + CLOSED_PORT_URL),
        BACKUP("b/APP/foo/backup.json", "restore-stream HOME/b --check"),
        MANIFEST("b/APP/foo/stretchc.json", "restore-stream HOME/b --check"),
        STREAM("b/APP/foo/stream.arc.s2", "restore-stream HOME/b --check");

        private final String name;
        private final String commands;

        Kind(String name, String... commands) {
            this.name = name;
            this.commands = String.join("\n", commands);
        }

        byte[] validContent(Path file) throws Exception {
            return switch (this) {
                case TOPOLOGY -> Files.readAllBytes(Path.of(STRETCH));
                case CONFIGURATION -> Files.readAllBytes(Path.of("out/PROD/servers/east_1.conf"));
                case PLAN -> Files.readAllBytes(MutatedFilesTest.PLAN);
                case JOURNAL -> bytes(journal());
                case SNAPSHOT -> snapshot();
                case LEDGER -> bytes(LEDGER_LINES);
                case ARCHIVE -> Files.readAllBytes(Path.of("src/test/resources/archive/gathered-2.10.27.zip"));
                case CONTEXT ->
                    bytes("{\"description\":\"x\",\"url\":\"" + CLOSED_PORT_URL
                            + "\",\"user\":\"a\",\"password\":\"b\"}");
                case CREDS -> bytes(CREDENTIALS);
                case BACKUP, MANIFEST, STREAM -> backup(file);
            };
        }

        /** Gives changed content the checksum that a file of this kind has. */
        byte[] withValidChecksum(byte[] changed) {
            return switch (this) {
                case PLAN -> sealedPlan(changed);
                case SNAPSHOT -> sealedSnapshot(changed);
                case JOURNAL -> resealed(changed, MutatedFilesTest::sealedJournal);
                default -> changed;
            };
        }
    }

    private static final String LEDGER_LINES = """
        {"entry":"header","format":1,"run":"r","started":"2026-01-31T12:00:00Z","account":"APP","cluster":"C","streams":[{"name":"S","kind":"log","replicas":3,"keys":0,"consumer":"D","limited":false}],"writers":[{"id":"w1","site":"us","stream":"S"}]}
        """;

    private static final String CREDENTIALS = """
        -----BEGIN NATS USER JWT-----
        eyJ0eXAiOiJKV1QiLCJhbGciOiJlZDI1NTE5LW5rZXkifQ.eyJqdGkiOiJYIn0.AAAA
        ------END NATS USER JWT------

        -----BEGIN USER NKEY SEED-----
        SUAIBDPBAUTWCWBKIO6XHQNINK5FWJW4OHLXC3HQ2KFE4PEJUA44CNHTC4
        ------END USER NKEY SEED------
        """;

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void aMutatedFileIsReadOrRefused(Kind kind) throws Exception {
        checkMutations(kind, 40);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    void fiveThousandMutatedFilesAreReadOrRefused(Kind kind) throws Exception {
        checkMutations(kind, 5_000);
    }

    private static void checkMutations(Kind kind, int number) throws Exception {
        Path file = home.resolve(kind.name);
        Files.createDirectories(file.getParent());
        byte[] original = kind.validContent(file);
        List<String> commands = kind.commands.lines().toList();
        for (int i = 0; i < number; i++) {
            var random = new Random(i);
            byte[] changed = original;
            for (int change = random.nextInt(4); change >= 0; change--) {
                changed = mutate(changed, random);
            }
            Files.write(file, random.nextBoolean() ? kind.withValidChecksum(changed) : changed);
            String command = commands.get(i % commands.size())
                    .replace("FILE", file.toString())
                    .replace("HOME", home.toString());

            Invocation run = Invocation.of(command.split(" ", -1));

            assertThat(run.exit())
                    .as("%s, change %d, `stretchc %s`: %s", kind, i, command, run.err())
                    .isIn(0, 1, 2, 3, 4, 6);
        }
    }

    private static byte[] mutate(byte[] original, Random random) {
        if (original.length == 0) {
            return original;
        }
        int offset = random.nextInt(original.length);
        int length = Math.min(original.length - offset, 1 + random.nextInt(random.nextBoolean() ? 4 : 200));
        byte[] piece = switch (random.nextInt(5)) {
            case 0 -> new byte[] {(byte) random.nextInt(256)};
            case 1, 2 -> bytes(FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
            case 3 -> {
                int from = random.nextInt(original.length);
                yield Arrays.copyOfRange(original, from, Math.min(original.length, from + 1 + random.nextInt(200)));
            }
            default -> new byte[0];
        };
        var all = new ByteArrayOutputStream();
        all.write(original, 0, offset);
        all.writeBytes(piece);
        all.write(original, offset + length, original.length - offset - length);
        return all.toByteArray();
    }

    private static byte[] sealedPlan(byte[] changed) {
        return resealed(changed, text -> {
            String[] lines = text.split("\n", 4);
            return lines.length < 4
                    ? text
                    : lines[0] + "\n" + lines[1] + "\nid: \"sha256:" + JournalChecksums.sha256(lines[3]) + "\"\n"
                            + lines[3];
        });
    }

    private static String sealedJournal(String text) {
        return text.lines().allMatch(line -> line.endsWith("}")) ? JournalChecksums.of(text) : text;
    }

    private static byte[] sealedSnapshot(byte[] changed) {
        return resealed(changed, text -> {
            int end = text.lastIndexOf(",\n\"checksum\"");
            if (end < 0) {
                return text;
            }
            var checksum = new CRC32C();
            checksum.update(bytes(text.substring(0, end)));
            return text.substring(0, end) + ",\n\"checksum\":\"crc32c:%08x\"\n}\n".formatted(checksum.getValue());
        });
    }

    private static byte[] resealed(byte[] changed, UnaryOperator<String> seal) {
        return bytes(seal.apply(new String(changed, StandardCharsets.UTF_8)));
    }

    private static byte[] snapshot() {
        var out = new ByteArrayOutputStream();
        try {
            new SnapshotCodec().write(LostSite.of("2.10.27").snapshot(), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toByteArray();
    }

    private static String journal() throws IOException {
        String id = Files.readAllLines(PLAN).get(2).replaceAll("id: \"|\"$", "");
        return """
            {"n":1,"at":"2026-01-31T12:00:00Z","event":"opened","format":1,"plan":"%s","cluster":"STRETCH","scenario":"recover","subject":"us","steps":14}
            {"n":2,"at":"2026-01-31T12:00:00Z","event":"run","run":"577b8058","by":"ann"}
            {"n":3,"at":"2026-01-31T12:00:00Z","event":"begin","step":"census"}
            {"n":4,"at":"2026-01-31T12:00:00Z","event":"done","step":"census","ms":8,"how":"seen"}
            """.formatted(id);
    }

    private static byte[] backup(Path file) throws Exception {
        Path root = home.resolve("b");
        if (!Files.exists(root.resolve("APP/foo/" + StoredBackup.BACKUP_JSON))) {
            try (var directory = BackupDirectory.open(root.toString())) {
                var target = new StreamBackups.Target("APP", "foo", "STRETCH", new ServerVersion(2, 15, 1), List.of());
                var settings = new StreamBackups.Settings(100, 1000, Duration.ofSeconds(1));
                new StreamBackups(directory, new FakeAccounts(), InstantSource.fixed(Instant.EPOCH), settings)
                        .backUp(target, more -> {});
            }
        }
        return Files.readAllBytes(file);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
