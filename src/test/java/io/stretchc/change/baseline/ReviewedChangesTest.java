package io.stretchc.change.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.change.diff.Diffs;
import io.stretchc.change.diff.ServerChange.ClassifiedChange;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ComparableSettings;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.plan.LostSite;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.simulate.Forecast;
import io.stretchc.render.PlanView;
import io.stretchc.render.Screen;
import io.stretchc.render.TextPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a reviewer reads about an everyday change, by what is known of the running configuration. */
class ReviewedChangesTest {
    private static final String OLD_HASH = "$2a$11$" + "a".repeat(53);
    private static final String NEW_HASH = "$2a$11$" + "b".repeat(53);
    private static final String RUNNING = """
            format: 1
            cluster: { name: C, server_version: 2.12.15 }
            sites:
              - name: main
                servers: [{ name: n1, host: n1.example }, { name: n2, host: n2.example }, { name: n3, host: n3.example }]
            accounts:
              - { name: SYS, system: true, users: [{ user: sys, password: { env: SYS_PASSWORD } }] }
              - name: APP
                jetstream: { max_file: 1GB }
                users: [{ user: app, password: { bcrypt: "%s" } }]
            """.formatted(OLD_HASH);
    private static final String EDITED = RUNNING.replace(OLD_HASH, NEW_HASH).replace("1GB", "2GB");
    private static final String WITH_STREAM = RUNNING + "streams: [{ name: ORDERS, account: APP, replicas: 3 }]\n";

    private String password = "old-secret";
    private PreviousConfiguration previous = new PreviousConfiguration.Unknown();
    private boolean readsProcesses;

    @Test
    void thePreviousTopologyNamesAPasswordAndALimit() {
        previous = new PreviousConfiguration.AppliedTopology(Topologies.resolve(RUNNING), List.of());

        assertNamesPasswordAndLimit(review(EDITED));
    }

    @Test
    void theLoadedFilesNameThemToo() {
        readsProcesses = true;

        assertNamesPasswordAndLimit(review(EDITED));
    }

    private static void assertNamesPasswordAndLimit(String text) {
        assertThat(text)
                .containsOnlyOnce("accounts.APP.users.app.password: changed")
                .containsOnlyOnce("accounts.APP.jetstream.max_file: 1GB -> 2GB")
                .doesNotContain("$2a$", "sha256:", "not recorded");
    }

    @Test
    void fingerprintsAloneTellTheKindOfSetting() {
        assertThat(review(EDITED))
                .containsOnlyOnce("change a user, password, permission or limit")
                .doesNotContain("sha256:", "not recorded");
    }

    @Test
    void anotherDigestWithTheSameFingerprintsNamesTheVariables() {
        password = "new-secret";

        assertThat(review(RUNNING))
                .contains("password or other secret in SYS_PASSWORD")
                .doesNotContain("sha256:", "-secret");
    }

    @Test
    void aChangedVariableNamesItsUser() {
        password = "new-secret";
        readsProcesses = true;

        assertThat(review(RUNNING))
                .containsOnlyOnce("password of user sys of SYS: changed")
                .doesNotContain("sha256:", "-secret", "manual edit");
    }

    @Test
    void serversWithTheSameChangesShareARow() {
        assertThat(review(RUNNING + "defaults: { limits: { max_payload: 2MB, max_connections: 500 } }\n"))
                .contains("~ 3 servers", "on each of n1, n2, n3:")
                .containsOnlyOnce("max_payload: ");
    }

    @Test
    void aNewStreamHasNeitherWarningsNorLimitsNorLeaderMoves() {
        assertThat(review(WITH_STREAM))
                .contains("Plan: 1 to add, 0 to change, 0 to delete.", "create empty")
                .doesNotContain("Warnings", "Limits of the approval");
    }

    @Test
    void aStreamThatWasDeclaredBeforeMayHaveBeenDeleted() {
        previous = new PreviousConfiguration.AppliedTopology(Topologies.resolve(WITH_STREAM), List.of());

        assertThat(review(WITH_STREAM)).contains("`APP/ORDERS` will be created empty", "`--backups DIR`");
    }

    private String review(String topology) {
        ClusterFixture world = ClusterFixture.of(Topologies.resolve(RUNNING));
        Map<String, String> compiled = Topologies.compile(RUNNING);
        String accounts = Objects.requireNonNull(compiled.get("C/accounts.conf"));
        var loaded = new HashMap<ServerName, ConfBlock>();
        var secrets = new HashMap<ServerName, List<ClassifiedChange>>();
        for (String name : List.of("n1", "n2", "n3")) {
            String text = Objects.requireNonNull(compiled.get("C/servers/" + name + ".conf"));
            ConfBlock settings = ConfNormalizer.normalize(SettingChanges.read(text, accounts));
            ClusterFixture.Server server = world.server(name);
            server.settings = JsonResult.line(ComparableSettings.of(settings, settings));
            server.digest =
                    ConfigDigest.of(text, accounts, variable -> "old-secret").orElseThrow();
            server.fingerprints = Fingerprints.inTexts(text, accounts).tags();
            loaded.put(new ServerName(name), settings);
            if (!password.equals("old-secret")) {
                SettingChange change =
                        SettingChange.changed(SettingChange.nameOfVariable("SYS_PASSWORD"), "(old)", "(new)");
                secrets.put(
                        new ServerName(name), List.of(ClassifiedChange.ofInstalled(change, /* needsRestart= */ true)));
            }
        }
        ResolvedTopology target = Topologies.resolve(topology);
        var input = new PlanInput(target, Topologies.source(topology), world.snapshot(), "", null);
        InstalledState installed = readsProcesses
                ? new InstalledState(List.of(), secrets, List.of(), Set.of(), loaded)
                : InstalledState.UNKNOWN;
        TopologyComparison usual = Diffs.comparison();
        var comparison =
                new TopologyComparison(usual.compiler(), usual.reloads(), usual.survival(), variable -> password);
        Plan plan = LostSite.planned(
                new ChangePlanner(comparison, Forecast.of(input), target, ChangePlanner.Hosting.EXTERNAL, installed)
                        .planChange(
                                previous,
                                new ChangeScope(List.of(), input.snapshot(), target),
                                ChangePlanner.Restarts.AS_NEEDED,
                                List.of())
                        .plan());
        return TextPlan.render(
                new PlanView(plan, "id", ""), new Screen(200, /* colour= */ false), TextPlan.StepDetail.COUNT);
    }
}
