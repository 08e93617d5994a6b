package io.stretchc.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.Resources;
import io.stretchc.change.diff.ChangedKey;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.real.ChangeProbes.Batch;
import io.stretchc.real.ChangeProbes.Edit;
import io.stretchc.real.ChangeProbes.Probe;
import io.stretchc.real.ProbedCluster.Outcome;
import io.stretchc.release.ChangeEffects.Effect;
import io.stretchc.release.ReloadTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the effects in {@code changes.txt}: makes each change of {@link ChangeProbes} on a {@link ProbedCluster}.
 * {@code -Dgolden=write} rewrites the results, {@code -Dchanges.version=V} selects one version, and {@code
 * -Dchanges.batches=REGEX} some batches.
 */
final class ChangeEffectsIT {
    private static final String OLDEST = ReloadTableFile.EFFECT_VERSIONS.get(0);
    private static final String NEWEST =
            ReloadTableFile.EFFECT_VERSIONS.get(ReloadTableFile.EFFECT_VERSIONS.size() - 1);
    private static final ChangeProbes PROBES = ChangeProbes.read();
    private static final ReloadTable TABLE = Resources.reloads();

    static Stream<Arguments> batches() {
        String selected = System.getProperty("changes.version");
        return (selected == null ? ReloadTableFile.EFFECT_VERSIONS : List.of(selected))
                .stream()
                        .flatMap(version -> PROBES.batches().stream()
                                .filter(batch -> batch.name().matches(System.getProperty("changes.batches", ".*")))
                                .filter(batch -> isMeasuredOn(version, batch))
                                .map(batch -> Arguments.of(version, batch)));
    }

    private static boolean isMeasuredOn(String version, Batch batch) {
        if (version.equals(OLDEST)) {
            return !batch.options().contains("newest_only");
        }
        return version.equals(NEWEST) || batch.options().contains("by_version");
    }

    @ParameterizedTest
    @MethodSource("batches")
    @Tag("long")
    @Tag("effects")
    void theTableMatchesWhatAChangeDoesToACluster(String version, Batch batch, @TempDir Path home) throws Exception {
        new ReloadTableFile().assertEffects(version, new Measurement(version, batch, home).run());
    }

    @ParameterizedTest
    @ValueSource(strings = {"sample", "encrypted/jetstream.encryption_key[with_prev_key]"})
    @Tag("long")
    void theTableMatchesASampleOfTheChanges(String name, @TempDir Path home) throws Exception {
        Batch batch = PROBES.batches().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
        SortedMap<String, Outcome> results = new Measurement(NEWEST, batch, home).run();

        assertThat(results).isNotEmpty();
        new ReloadTableFile().assertEffects(NEWEST, results);
    }

    /** Takes the probes of one batch through their values. */
    private static final class Measurement {
        private final String version;
        private final Batch batch;
        private final Path home;
        private final SSLContext tls;
        private final ProbedConfigurations configurations;
        private final SortedMap<String, Outcome> results = new TreeMap<>();
        private @Nullable ProbedCluster cluster;

        Measurement(String version, Batch batch, Path home) throws Exception {
            this.version = version;
            this.batch = batch;
            this.home = home;
            Certificates authority = Certificates.createAuthority(home.resolve("tls"));
            var fingerprints = new TreeMap<String, String>();
            for (String name : List.of("a", "b", "app")) {
                authority.issue(name, "IP:127.0.0.1,DNS:localhost,DNS:127.0.0.1", 365);
                fingerprints.put(name, authority.fingerprint(name));
            }
            Certificates.createAuthority(home.resolve("tls/other")).issue("a");
            Files.writeString(
                    home.resolve("tls/both.crt"),
                    Files.readString(home.resolve("tls/ca.crt")) + Files.readString(home.resolve("tls/other/ca.crt")));
            tls = authority.clientContext("app", "TLS");
            configurations = new ProbedConfigurations(serverVersion(), authority.directory(), fingerprints);
        }

        /** Returns the results by row. A row that a probe of its own measures gets no result from a batch. */
        SortedMap<String, Outcome> run() throws Exception {
            int steps = batch.probes().stream()
                    .mapToInt(probe -> probe.states().size())
                    .max()
                    .orElseThrow();
            for (int step = 1; step <= steps; step++) {
                assertThat(findError(configure(List.of(), step)))
                        .as("step %s", step)
                        .isEmpty();
            }
            try {
                for (int step = 1; step < steps; step++) {
                    measure(batch.probes(), step);
                }
            } finally {
                stopCluster();
            }
            return results;
        }

        /** Makes one step of some probes. If that fails, each half of them makes it on a new cluster. */
        private void measure(List<Probe> probes, int step) throws Exception {
            SortedMap<Integer, ConfBlock> before = configure(List.of(), step);
            SortedMap<Integer, ConfBlock> after = configure(probes, step);
            if (before.equals(after)) {
                return; // This version lacks the settings.
            }
            Outcome outcome = clusterWith(before).change(withReloadedSettings(before, after), after);
            if (outcome.effect() != Effect.SAFE
                    || probes.size() < batch.probes().size()) {
                stopCluster();
            }
            if (outcome.effect() == Effect.SAFE) {
                Set<String> ownRows = rowsOfSingleProbes();
                ChangedKey.between(first(before), first(after)).stream()
                        .map(changed -> changed.key() + " " + changed.how().word())
                        .filter(row -> !ownRows.contains(row))
                        .forEach(row -> results.put(row, outcome));
            }
            Probe probe = probes.get(0);
            if (probe.row() != null) {
                results.merge(rowOf(probe, step), outcome, (a, b) -> a.effect().compareTo(b.effect()) < 0 ? b : a);
            } else if (outcome.effect() != Effect.SAFE) {
                assertThat(probes)
                        .as("step %s of %s needs a probe of its own: %s", step, probe.path(), outcome)
                        .hasSizeGreaterThan(1);
                measure(probes.subList(0, probes.size() / 2), step);
                measure(probes.subList(probes.size() / 2, probes.size()), step);
                throw new AssertionError("step " + step + " fails, although both halves of it pass: " + outcome);
            }
        }

        private Set<String> rowsOfSingleProbes() {
            return PROBES.batches().stream()
                    .flatMap(other -> other.probes().stream())
                    .filter(probe -> probe.row() != null)
                    .flatMap(probe -> IntStream.range(1, probe.states().size()).mapToObj(step -> rowOf(probe, step)))
                    .collect(Collectors.toSet());
        }

        private String rowOf(Probe probe, int step) {
            UnaryOperator<String> placeholders = text -> configurations.fillIn(text, 1);
            Object before = probe.state(step - 1).get(0).read(placeholders);
            Object after = probe.state(step).get(0).read(placeholders);
            return probe.row() + " " + ChangedKey.how(before, after).word();
        }

        /** Returns the configurations in which these probes have made a step, and the others have not. */
        private SortedMap<Integer, ConfBlock> configure(List<Probe> moved, int step) {
            var edits = new ArrayList<Edit>(batch.setup());
            batch.probes().forEach(probe -> edits.addAll(probe.state(moved.contains(probe) ? step : step - 1)));
            var servers = new ArrayList<>(ProbedConfigurations.NEAR);
            if (batch.options().contains("two_clusters")) {
                servers.addAll(ProbedConfigurations.FAR);
            }
            return configurations.with(edits, servers);
        }

        /** Returns the configurations with only those changes that a plan would make by a reload. */
        private SortedMap<Integer, ConfBlock> withReloadedSettings(
                SortedMap<Integer, ConfBlock> before, SortedMap<Integer, ConfBlock> after) throws Exception {
            var reloaded = new TreeMap<Integer, ConfBlock>();
            before.forEach((server, old) -> reloaded.put(
                    server, takeReloadable(old, Objects.requireNonNull(after.get(server)), UnaryOperator.identity())));
            boolean isRestartOnly = batch.options().contains("no_reload");
            return isRestartOnly || !findError(reloaded).isEmpty() ? before : reloaded;
        }

        /** Merges two blocks, which {@code enclose} puts at their place in an otherwise empty configuration. */
        private ConfBlock takeReloadable(ConfBlock before, ConfBlock after, UnaryOperator<ConfBlock> enclose) {
            var names = new TreeSet<>(before.keySet());
            names.addAll(after.keySet());
            var merged = new ConfBlock();
            for (String name : names) {
                if (before.get(name) instanceof ConfBlock old && after.get(name) instanceof ConfBlock now) {
                    merged.put(name, takeReloadable(old, now, inner -> enclose.apply(only(name, inner))));
                    continue;
                }
                boolean reloads = isReloadable(
                        enclose.apply(only(name, before.get(name))), enclose.apply(only(name, after.get(name))));
                merged.putAll(only(name, (reloads ? after : before).get(name)));
            }
            return merged;
        }

        private boolean isReloadable(ConfBlock before, ConfBlock after) {
            ServerVersion running = serverVersion();
            return SettingChanges.between(before, after).stream()
                            .allMatch(change -> TABLE.verdict(
                                            change.kind(), change.how().word(), running)
                                    .isReloadable())
                    && ChangedKey.between(before, after).stream()
                            .allMatch(key ->
                                    key.findRestartVerdict(TABLE, running).isEmpty());
        }

        private static ConfBlock only(String name, @Nullable Object value) {
            return value == null ? new ConfBlock() : new ConfBlock().with(name, value);
        }

        /** Returns why nats-server rejects the first configuration; empty if it accepts it. */
        private String findError(Map<Integer, ConfBlock> candidates) throws IOException, InterruptedException {
            Path file = home.resolve("candidate.conf");
            ProbedCluster.write(file, first(candidates));
            Process test = new ProcessBuilder(Binaries.of(version).toString(), "-t", "-c", file.toString())
                    .directory(home.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(test.getInputStream().readAllBytes(), UTF_8);
            return test.waitFor() == 0 ? "" : output;
        }

        private ProbedCluster clusterWith(SortedMap<Integer, ConfBlock> before) throws IOException {
            if (cluster == null) {
                cluster = new ProbedCluster(version, Files.createTempDirectory(home, "cluster"), tls);
                cluster.start(before);
                if (batch.options().contains("scales")) {
                    cluster.createStreamToScale();
                }
            }
            return cluster;
        }

        private void stopCluster() throws IOException {
            if (cluster != null) {
                cluster.close();
                cluster = null;
            }
        }

        private ServerVersion serverVersion() {
            return ServerVersion.parse(version).orElseThrow();
        }

        private static ConfBlock first(Map<Integer, ConfBlock> servers) {
            return Objects.requireNonNull(servers.get(1));
        }
    }
}
