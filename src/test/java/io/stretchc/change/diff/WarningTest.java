package io.stretchc.change.diff;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.UnreadableVariable;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.golden.GoldenFile;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.ConsumerDifference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class WarningTest {
    @Test
    void textOfEveryWarningMatchesTheGolden() {
        String text = examples().stream()
                .map(warning -> warning.getClass().getSimpleName() + " (" + warning.kind() + ", " + severityOf(warning)
                        + ")\n" + warning.describe() + "\n")
                .collect(Collectors.joining("\n"));

        new GoldenFile(Path.of("src/test/golden/compiler/change-warnings.txt")).assertMatches(text);
    }

    private static String severityOf(Warning warning) {
        return switch (warning.severity()) {
            case ERROR -> "CRITICAL";
            case WARNING -> "WARNING";
            case HINT -> "INFO";
        };
    }

    private static List<Warning> examples() {
        List<ServerName> servers = List.of(new ServerName("n1"), new ServerName("n2"));
        var older = new ServerVersion(2, 9, 25);
        var newer = new ServerVersion(2, 15, 3);
        var limit = new SettingChange("max_payload", "max_payload", SettingChange.How.LOWERED, "2097152", "1048576");
        var location = new ConfBlock.Location("nats.conf", 2, null, /* fromEnvironment= */ false);
        var site = new ToleranceLoss.OfSite(new SiteName("us"));
        var warnings = new ArrayList<Warning>();
        for (DestructiveChange change : DestructiveChange.values()) {
            warnings.add(new DataLoss.StreamsEndangered(new StreamsAtRisk(change, List.of("n1"))));
        }
        warnings.addAll(List.of(
                new DataLoss.EncryptionKeyLost(servers, "Add servers."),
                new SettingWarning.StoresReplaced(servers),
                new DataLoss.StreamsDeleted(List.of("APP/foo")),
                new DataLoss.ConsumerPositionsLost(
                        "APP/foo",
                        List.of(new ConsumerChange(
                                "billing", ConsumerDifference.Kind.DELETE, List.of(), /* narrowsFilter= */ false))),
                new DataLoss.InterestNarrowed(
                        "APP/foo",
                        List.of(new ConsumerChange(
                                "billing", ConsumerDifference.Kind.UPDATE, List.of(), /* narrowsFilter= */ true))),
                new IncompleteComparison.EncryptionKeyUnverified(servers),
                new DataLoss.ClusterRenamed("A", "B"),
                new DataLoss.ServersChangeCluster(servers, "A", "B"),
                new MembershipWarning.ClustersAdded(List.of("B")),
                new MembershipWarning.ClustersRetired(List.of("B", "C")),
                new IncompleteComparison.ManagedElsewhere(List.of("B")),
                new FileWarning.GatewayVariablesOutdated(List.of("GW_B")),
                new RouteWarning.GatewayCertificatesChanged(),
                new RouteWarning.GatewaySecurityChanged(List.of("gateway.authorization")),
                new SettingWarning.DomainChanged("", "hub"),
                new SettingWarning.UniqueTagChanged("unique:", "rack:"),
                new SettingWarning.VersionChanged(older, newer),
                new SettingWarning.VersionChanged(newer, older),
                new MembershipWarning.NextGeneration(),
                new MembershipWarning.ServersRenamed(1, /* sharesAddress= */ true),
                new MembershipWarning.ServersRenamed(2, /* sharesAddress= */ false),
                new MembershipWarning.SeveralMembersChange(2, 3),
                new MembershipWarning.RoutesDropped(),
                new MembershipWarning.RoutesDroppedWithOtherSettings(),
                new MembershipWarning.ServersUnreachable(servers),
                new MembershipWarning.HostsUnprepared(List.of(new ServerLocation(servers.get(0), Role.STAND_IN, "h4"))),
                new RouteWarning.RouteCredentialsChanged(),
                RefusedChange.of(new RouteWarning.RouteCredentialsChanged()),
                new RouteWarning.StagesImpossible(new RouteWarning.RouteTlsSwitched(), "only plain `plan` has them"),
                new RouteWarning.StagesNeeded(List.of(new IntermediateStages.Stage(
                        IntermediateConfiguration.withRoutes(List.of(), IntermediateConfiguration.RouteTls.OFF),
                        servers))),
                new RouteWarning.RouteAuthorizationWithSeeds(),
                new RouteWarning.RouteCertificatesChanged(),
                new RouteWarning.RouteTlsSwitched(),
                new RouteWarning.RouteAddressesChanged(List.of(new ServerName("a1"))),
                new RouteWarning.OutageNeeded(List.of("cluster.tls.handshake_first")),
                new RouteWarning.ReloadNeededFirst(List.of("cluster.pool_size")),
                new SettingWarning.EffectUnknown(List.of("syslog")),
                new SettingWarning.AddressesChanged(servers),
                new LimitWarning.ServerLimitLowered(limit, servers),
                new LimitWarning.AccountLimitLowered(limit, "A"),
                new DataLoss.StreamLimitsLowered(
                        List.of("APP/foo"), List.of(SettingChange.changed("max_msgs", "100", "10"))),
                new ReducedTolerance.StreamToleranceLost(
                        List.of("APP/foo"),
                        List.of(
                                new ToleranceLoss(site, GroupOutcome.NO_QUORUM, GroupOutcome.LOST),
                                new ToleranceLoss(
                                        new ToleranceLoss.OfServers(1), GroupOutcome.SURVIVES, GroupOutcome.LOST))),
                new ReducedTolerance.MetaToleranceLost(
                        List.of(new ToleranceLoss(site, GroupOutcome.SURVIVES, GroupOutcome.NO_QUORUM))),
                new ReducedTolerance.RecoveryLost(site.site(), "Obstacle."),
                new SettingWarning.LifecycleChanged(List.of("stop")),
                new SettingWarning.PermissionsChanged(List.of("APP")),
                new LimitWarning.ImmutableStreamSetting(newer, "storage", List.of("APP/foo")),
                new SettingWarning.NewFinding(
                        Diagnostic.of(Code.DU101, "t.yaml", Span.START, List.of(), "Message.\n\nFix.")),
                new FileWarning.NewSecretFiles(List.of("secrets/a.conf")),
                new FileWarning.NewReferencedFiles(List.of("accounts.conf")),
                new FileWarning.RoutesVariableOutdated("P_ROUTES"),
                new IncompleteComparison.VariableUnreadable(new UnreadableVariable("PW", location)),
                new IncompleteComparison.PartlyCompared(servers)));
        return warnings;
    }
}
