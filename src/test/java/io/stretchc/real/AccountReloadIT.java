package io.stretchc.real;

import static io.stretchc.compiler.conf.ConfNormalizer.normalize;
import static io.stretchc.real.AccountVariants.GLOBAL;
import static io.stretchc.real.AccountVariants.NAMED;
import static io.stretchc.real.AccountVariants.accounts;
import static io.stretchc.real.AccountVariants.importsAndExports;
import static io.stretchc.real.AccountVariants.jetStream;
import static io.stretchc.real.AccountVariants.mappings;
import static io.stretchc.real.AccountVariants.permissions;
import static io.stretchc.real.AccountVariants.responses;
import static io.stretchc.real.AccountVariants.systemAccount;
import static io.stretchc.real.AccountVariants.users;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.change.diff.ReloadRows;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.real.ReloadExperiments.Experiment;
import io.stretchc.real.ReloadExperiments.Layout;
import io.stretchc.real.ReloadExperiments.Outcome;
import io.stretchc.release.ReloadTable;
import io.stretchc.release.ServerFact;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the rows of {@code changes.txt} for accounts; {@code -Dgolden=write} rewrites them, and {@code
 * -Dreload.version=V} selects one version. A reload counts only if clients then observe exactly what they do on servers
 * that were started with the new files.
 */
@Tag("long")
@ExtendWith(FixedPorts.class)
@Tag("settings")
final class AccountReloadIT {
    private final SortedMap<String, String> results = new TreeMap<>();

    static List<String> versions() {
        return ReloadTableFile.selectedVersions();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void theReloadTableMatchesWhatClientsObserve(String version, @TempDir Path home) throws Exception {
        var cluster = new ReloadExperiments(version, Layout.CLUSTER, home);
        measureTogether(
                cluster,
                List.of(
                        accounts(),
                        jetStream(),
                        importsAndExports(),
                        mappings(NAMED),
                        users(NAMED),
                        permissions(NAMED),
                        responses(NAMED)));
        var hub = new ReloadExperiments(version, Layout.LEAF_NODE, home);
        measureTogether(hub, List.of(importsAndExports(), mappings(NAMED), permissions(NAMED)));
        measureInTurn(hub, List.of(mappings(GLOBAL)));
        var standalone = new ReloadExperiments(version, Layout.STANDALONE, home);
        measureInTurn(
                standalone,
                List.of(systemAccount(), mappings(GLOBAL), users(GLOBAL), permissions(GLOBAL), responses(GLOBAL)));

        new ReloadTableFile().assertAccountRows(version, results);
    }

    @Test
    void importsSurviveAReloadOnTheLastReleaseOf29(@TempDir Path home) throws Exception {
        measureTogether(new ReloadExperiments("2.9.25", Layout.CLUSTER, home), List.of(importsAndExports()));

        assertThat(results.values()).containsOnly(ReloadTable.RELOAD);
    }

    /** Also checks that the accounts which stay as they are keep working. */
    private void measureTogether(ReloadExperiments servers, List<List<List<String>>> topics) throws Exception {
        Map<Experiment, Outcome> outcomes = servers.run(pairs(topics).toList());
        addResults(servers, outcomes);

        List<Experiment> broken = outcomes.keySet().stream()
                .filter(experiment -> !experiment.isChange() && !works(experiment, outcomes))
                .toList();
        ServerVersion version = ServerVersion.parse(servers.version()).orElseThrow();
        if (servers.layout() == Layout.CLUSTER && !ServerFact.STREAM_IMPORTS_SURVIVE_RELOAD.isTrueFor(version)) {
            assertThat(broken).isNotEmpty().allMatch(experiment -> {
                ConfBlock configuration = servers.configuration(experiment.after());
                return rowsFor(servers, configuration, configuration).hasRoutedStreamImports();
            });
        } else {
            assertThat(broken).as("broken by an unrelated reload").isEmpty();
        }
    }

    /** For the global and the system account, of which a server has only one. */
    private void measureInTurn(ReloadExperiments servers, List<List<List<String>>> topics) throws Exception {
        var outcomes = new LinkedHashMap<Experiment, Outcome>();
        for (Experiment experiment : pairs(topics).filter(Experiment::isChange).toList()) {
            outcomes.putAll(servers.run(List.of(experiment)));
        }
        addResults(servers, outcomes);
    }

    private static Stream<Experiment> pairs(List<List<List<String>>> topics) {
        return topics.stream()
                .flatMap(List::stream)
                .flatMap(variants -> variants.stream()
                        .flatMap(before -> variants.stream().map(after -> new Experiment(before, after))))
                .distinct();
    }

    /** A row is inert if any of its experiments is. */
    private void addResults(ReloadExperiments servers, Map<Experiment, Outcome> outcomes) {
        outcomes.forEach((experiment, outcome) -> {
            if (experiment.isChange()) {
                assertThat(outcome.started())
                        .as("clients notice %s", experiment)
                        .isNotEqualTo(expected(experiment, outcomes));
                String result = works(experiment, outcomes) ? ReloadTable.RELOAD : ReloadTable.INERT;
                findRows(servers, experiment)
                        .forEach(row ->
                                results.merge(row, result, (old, now) -> old.equals(now) ? old : ReloadTable.INERT));
            }
        });
    }

    private static boolean works(Experiment experiment, Map<Experiment, Outcome> outcomes) {
        Outcome outcome = Objects.requireNonNull(outcomes.get(experiment));
        Set<String> expected = expected(experiment, outcomes);
        return outcome.kept().equals(expected) && outcome.reconnected().equals(expected);
    }

    /** The opposite experiment was started with the files that this one reloads. */
    private static Set<String> expected(Experiment experiment, Map<Experiment, Outcome> outcomes) {
        return Objects.requireNonNull(outcomes.get(
                        new Experiment(/* before= */ experiment.after(), /* after= */ experiment.before())))
                .started();
    }

    /** Plans compare configurations both as written and normalized, which can name a change differently. */
    private static List<String> findRows(ReloadExperiments servers, Experiment experiment) {
        ConfBlock before = servers.configuration(experiment.before());
        ConfBlock after = servers.configuration(experiment.after());
        ReloadRows rows = rowsFor(servers, before, after);
        var changes = new ArrayList<>(SettingChanges.between(before, after));
        changes.addAll(SettingChanges.between(normalize(before), normalize(after)));
        if (servers.layout() == Layout.LEAF_NODE) {
            return changes.stream()
                    .filter(change -> !change.kind().equals("accounts.*.exports")) // not of the leaf node's account
                    .map(change ->
                            rows.leafSettingOf(change) + " " + change.how().word())
                    .toList();
        }
        // A qualified row stands for the new account together with the imports that qualify it.
        List<SettingChange> qualified = changes.stream()
                .filter(change -> !rows.settingOf(change).equals(change.kind()))
                .toList();
        return (qualified.isEmpty() ? changes : qualified)
                .stream()
                        .map(change ->
                                rows.settingOf(change) + " " + change.how().word())
                        .toList();
    }

    private static ReloadRows rowsFor(ReloadExperiments servers, ConfBlock before, ConfBlock after) {
        return new ReloadRows(
                normalize(before).block("accounts"),
                normalize(after).block("accounts"),
                servers.layout() == Layout.CLUSTER);
    }
}
