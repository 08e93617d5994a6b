package io.stretchc.change.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.stretchc.Topologies;
import io.stretchc.change.diff.Diffs;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ComparableSettings;
import io.stretchc.importer.ServerConf;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.Warnings;
import io.stretchc.recovery.plan.warning.ServerWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whether a plan reloads or restarts the servers for a change of accounts. */
class AccountRolloutTest {
    private static final List<String> SERVERS = List.of("n1", "n2", "n3");
    private static final String EXPORTS = "exports: [{ service: ask }, { stream: news }]";
    private static final String SERVICE_IMPORT = "imports: [{ service: ask, account: SOURCE }]";
    private static final String STREAM_IMPORT = "imports: [{ stream: news, account: SOURCE }]";
    private static final String MAPPING = "mappings: [{ subject: a, to: b }]";
    private static final String PERMISSIONS = "default_permissions: { publish: { deny: [a] } }";
    private static final String SOURCE = account("SOURCE", EXPORTS);
    private static final String APP = account("APP", "");

    private String version = "2.12.15";
    private List<String> leafNodes = List.of();
    private From from = From.TOPOLOGY;

    /** What {@code --from} names. */
    enum From {
        NOTHING,
        TOPOLOGY,
        FILES
    }

    @ParameterizedTest
    @EnumSource
    void aNewAccountRestartsOnlyForServiceImportsOnAffectedVersions(From baseline) {
        from = baseline;
        assertRestarts(SOURCE, SOURCE + account("APP", SERVICE_IMPORT));
        assertReloads(SOURCE, SOURCE + account("APP", STREAM_IMPORT));
        assertReloads(SOURCE, SOURCE + APP);
        version = "2.15.4";
        assertReloads(SOURCE, SOURCE + account("APP", SERVICE_IMPORT));
    }

    @ParameterizedTest
    @EnumSource
    void aNewExporterRestartsOnlyIfAnExistingAccountImportsItsStreams(From baseline) {
        from = baseline;
        assertRestarts(APP, SOURCE + account("APP", STREAM_IMPORT));
        assertReloads(APP, SOURCE + account("APP", SERVICE_IMPORT));
        assertReloads(APP, APP + SOURCE + account("NEW", STREAM_IMPORT));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                SERVICE_IMPORT,
                STREAM_IMPORT,
                EXPORTS,
                MAPPING,
                PERMISSIONS,
                "mappings: [{ subject: a, to: b, site: main }]"
            })
    void anExistingAccountReloads(String settings) {
        for (From baseline : List.of(From.TOPOLOGY, From.FILES)) {
            from = baseline;
            assertReloads(SOURCE + APP, SOURCE + account("APP", settings));
            assertReloads(SOURCE + account("APP", settings), SOURCE + APP);
        }
    }

    @Test
    void removingTheLastMappingOfTheGlobalAccountRestarts() {
        assertReloads(account("$G", ""), account("$G", MAPPING));
        assertRestarts(account("$G", MAPPING), account("$G", ""));
    }

    @Test
    void anyChangeRestartsWhereAReloadBreaksStreamImports() {
        String importing = SOURCE + account("OLD", STREAM_IMPORT);
        version = "2.9.10";
        assertRestarts(importing, importing + APP);
        assertReloads(SOURCE, SOURCE + APP);
        version = "2.9.25";
        assertReloads(importing, importing + APP);
    }

    @ParameterizedTest
    @ValueSource(strings = {STREAM_IMPORT, MAPPING, PERMISSIONS})
    void anUnknownLeafNodeMayUseAnyAccount(String settings) {
        leafNodes = List.of("unknown");
        assertRestarts(SOURCE + APP, SOURCE + account("APP", settings));
    }

    @Test
    void changesThatReachLeafNodesOrCannotConcernThemReload() {
        leafNodes = List.of("unknown");
        assertReloads(SOURCE + APP, SOURCE + account("APP", SERVICE_IMPORT));
        String onlyClients = "extra: { allowed_connection_types: [STANDARD] }, password:";
        assertReloads(
                APP.replace("password:", onlyClients),
                account("APP", PERMISSIONS).replace("password:", onlyClients));
    }

    @Test
    void aDeclaredLeafClusterUsesOnlyItsAccount() {
        leafNodes = List.of("e1");
        String edge = """
                leaf_listener: { account: APP }
                leaf_clusters:
                  - name: EDGE
                    domain: edge
                    servers: [{ name: e1, host: e1.example }]
                    accounts: [{ name: APP, users: [{ user: app, password: { env: PASSWORD } }] }]
                    remotes: [{ account: APP }]
                """;
        String before = APP + account("OTHER", "") + edge;
        assertRestarts(before, account("APP", MAPPING) + account("OTHER", "") + edge);
        assertReloads(before, account("APP", PERMISSIONS) + account("OTHER", MAPPING) + edge);
    }

    @Test
    void withoutABaselineThePlanWarnsOfChangesThatLeafNodesMayMiss() {
        String visibleAndHidden = SOURCE + account("APP", MAPPING);
        from = From.NOTHING;
        assertThat(Warnings.kinds(result(APP, visibleAndHidden)))
                .doesNotContain(ServerWarning.ReloadMayBeInsufficient.class);

        leafNodes = List.of("unknown");
        assertReloads(APP, visibleAndHidden);
        assertThat(Warnings.only(result(APP, visibleAndHidden), ServerWarning.ReloadMayBeInsufficient.class))
                .contains("leaf nodes")
                .doesNotContain("global account");
    }

    @Test
    void withoutABaselineThePlanWarnsThatTheGlobalAccountMayLoseItsLastMapping() {
        from = From.NOTHING;
        String mapped = account("$G", MAPPING);

        assertThat(Warnings.only(result(mapped, account("$G", "") + APP), ServerWarning.ReloadMayBeInsufficient.class))
                .contains("global account");
        assertThat(Warnings.kinds(result(mapped, mapped + APP)))
                .doesNotContain(ServerWarning.ReloadMayBeInsufficient.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"TOPOLOGY", "FILES"})
    void aKnownBaselineNeedsNoWarning(From baseline) {
        from = baseline;
        String global = account("$G", "");

        assertThat(Warnings.kinds(result(global, global + APP)))
                .doesNotContain(ServerWarning.ReloadMayBeInsufficient.class);
    }

    private void assertRestarts(String before, String after) {
        assertThat(plan(before, after).restart()).hasSameSizeAs(SERVERS);
    }

    private void assertReloads(String before, String after) {
        Scenario.Converge scenario = plan(before, after);
        assertThat(scenario.reload()).as("%s", scenario).hasSameSizeAs(SERVERS);
    }

    private Scenario.Converge plan(String oldAccounts, String newAccounts) {
        return (Scenario.Converge)
                LostSite.planned(result(oldAccounts, newAccounts)).scenario();
    }

    private PlanResult result(String oldAccounts, String newAccounts) {
        ResolvedTopology before = Topologies.resolve(topology(oldAccounts));
        ResolvedTopology after = Topologies.resolve(topology(newAccounts));
        Map<String, String> compiled = Topologies.compile(topology(oldAccounts));
        ClusterFixture world = ClusterFixture.of(before);
        var files = new ArrayList<ServerConf>();
        for (String name : SERVERS) {
            ConfBlock configuration = SettingChanges.read(
                    Objects.requireNonNull(compiled.get("C/servers/" + name + ".conf")),
                    Objects.requireNonNull(compiled.get("C/accounts.conf")));
            ServerConf file = ServerConf.of(name + ".conf", configuration);
            files.add(file);
            ClusterFixture.Server server = world.server(name);
            server.settings = new ObjectMapper()
                    .valueToTree(ComparableSettings.of(file.settings(), file.settings()))
                    .toString();
            server.links = new ServerState.Links(
                    "2026-01-02T00:00:00Z",
                    SERVERS,
                    List.of(),
                    name.equals("n1") ? leafNodes : List.of(),
                    null,
                    0,
                    List.of());
        }
        PreviousConfiguration previous = switch (from) {
            case NOTHING -> new PreviousConfiguration.Unknown();
            case TOPOLOGY -> new PreviousConfiguration.AppliedTopology(before, List.of());
            case FILES -> new PreviousConfiguration.ConfigurationFiles("files", files);
        };
        var input = new PlanInput(after, Topologies.source(topology(newAccounts)), world.snapshot(), "sha256:s", null);
        ChangePlanner.Result result = new ChangePlanner(
                        Diffs.comparison(), input, after, ChangePlanner.Hosting.EXTERNAL)
                .planChange(
                        previous,
                        new ChangeScope(List.of(), input.snapshot(), after),
                        ChangePlanner.Restarts.AS_NEEDED,
                        List.of());
        return result.plan();
    }

    private String topology(String accounts) {
        return """
                format: 1
                cluster: { name: C, server_version: %s }
                defaults: { ports: { leaf: 7422 } }
                sites:
                  - name: main
                    servers: [{ name: n1, host: n1.example }, { name: n2, host: n2.example }, { name: n3, host: n3.example }]
                accounts:
                %s%s""".formatted(version, account("SYS", "system: true"), accounts);
    }

    private static String account(String name, String settings) {
        return "  - { name: %s, users: [{ user: of-%s, password: { env: PASSWORD } }], %s }\n"
                .formatted(name, name, settings);
    }
}
