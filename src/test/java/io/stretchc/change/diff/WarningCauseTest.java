package io.stretchc.change.diff;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.UnreadableVariable;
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

class WarningCauseTest {
    @Test
    void textOfEveryCauseMatchesTheGolden() {
        String text = examples().stream()
                .map(cause -> cause.getClass().getSimpleName() + " (" + cause.kind() + ", " + severityOf(cause) + ")\n"
                        + cause.describe() + "\n")
                .collect(Collectors.joining("\n"));

        new GoldenFile(Path.of("src/test/golden/compiler/change-warnings.txt")).assertMatches(text);
    }

    private static String severityOf(WarningCause cause) {
        return switch (cause.severity()) {
            case ERROR -> "CRITICAL";
            case WARNING -> "WARNING";
            case HINT -> "INFO";
        };
    }

    private static List<WarningCause> examples() {
        List<ServerName> servers = List.of(new ServerName("n1"), new ServerName("n2"));
        var older = new ServerVersion(2, 9, 25);
        var newer = new ServerVersion(2, 15, 3);
        var limit = new SettingChange("max_payload", "max_payload", SettingChange.How.LOWERED, "2097152", "1048576");
        var location = new ConfBlock.Location("nats.conf", 2, null, /* fromEnvironment= */ false);
        var site = new ToleranceLoss.OfSite(new SiteName("us"));
        var causes = new ArrayList<WarningCause>();
        for (DestructiveChange change : DestructiveChange.values()) {
            causes.add(new DataLoss.StreamsEndangered(new StreamsAtRisk(change, List.of("n1"))));
        }
        causes.addAll(List.of(
                new DataLoss.EncryptionKeyLost(servers),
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
                new SettingCause.DomainChanged("", "hub"),
                new SettingCause.UniqueTagChanged("unique:", "rack:"),
                new SettingCause.VersionChanged(older, newer),
                new SettingCause.VersionChanged(newer, older),
                new MembershipCause.NextGeneration(),
                new MembershipCause.ServersRenamed(1, /* sharesAddress= */ true),
                new MembershipCause.ServersRenamed(2, /* sharesAddress= */ false),
                new MembershipCause.SeveralMembersChange(2, 3),
                new MembershipCause.RoutesDropped(),
                new MembershipCause.RoutesDroppedWithOtherSettings(),
                new MembershipCause.ServersUnreachable(servers),
                new MembershipCause.HostsUnprepared(List.of(new ServerLocation(servers.get(0), Role.STAND_IN, "h4"))),
                new RouteCause.RouteCredentialsChanged(),
                new RouteCause.RouteAuthorizationWithSeeds(),
                new RouteCause.RouteCertificatesChanged(),
                new RouteCause.RouteTlsSwitched(),
                new SettingCause.AddressesChanged(servers),
                new LimitCause.ServerLimitLowered(limit, servers),
                new LimitCause.AccountLimitLowered(limit, "A"),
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
                new SettingCause.LifecycleChanged(List.of("stop")),
                new SettingCause.PermissionsChanged(List.of("APP")),
                new LimitCause.ImmutableStreamSetting(newer, "storage", List.of("APP/foo")),
                new SettingCause.NewFinding(
                        Diagnostic.of(Code.DU101, "t.yaml", Span.START, List.of(), "Message.\n\nFix.")),
                new FileCause.NewSecretFiles(List.of("secrets/a.conf")),
                new FileCause.NewReferencedFiles(List.of("accounts.conf")),
                new FileCause.RoutesVariableOutdated("P_ROUTES"),
                new IncompleteComparison.VariableUnreadable(new UnreadableVariable("PW", location)),
                new IncompleteComparison.PartlyCompared(servers)));
        return causes;
    }
}
