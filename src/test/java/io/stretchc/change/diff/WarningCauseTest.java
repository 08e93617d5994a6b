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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class WarningCauseTest {
    @Test
    void textOfEveryCauseMatchesTheGolden() {
        String text = examples().stream()
                .map(cause -> cause.getClass().getSimpleName() + " (" + cause.kind() + ", " + cause.severity() + ")\n"
                        + cause.describe() + "\n")
                .collect(Collectors.joining("\n"));

        new GoldenFile(Path.of("src/test/golden/compiler/change-warnings.txt")).assertMatches(text);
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
            causes.add(new WarningCause.StreamsEndangered(new StreamsAtRisk(change, List.of("n1"))));
        }
        causes.addAll(List.of(
                new WarningCause.EncryptionKeyLost(servers),
                new WarningCause.EncryptionKeyUnverified(servers),
                new WarningCause.ClusterRenamed("A", "B"),
                new WarningCause.DomainChanged("", "hub"),
                new WarningCause.UniqueTagChanged("unique:", "rack:"),
                new WarningCause.VersionChanged(older, newer),
                new WarningCause.VersionChanged(newer, older),
                new WarningCause.NextGeneration(),
                new WarningCause.ServersRenamed(1, /* sharesAddress= */ true),
                new WarningCause.ServersRenamed(2, /* sharesAddress= */ false),
                new WarningCause.SeveralMembersChange(2, 3),
                new WarningCause.RoutesDropped(),
                new WarningCause.RoutesDroppedWithOtherSettings(),
                new WarningCause.ServersUnreachable(servers),
                new WarningCause.HostsUnprepared(List.of(new ServerLocation(servers.get(0), Role.STAND_IN, "h4"))),
                new WarningCause.RouteCredentialsChanged(),
                new WarningCause.RouteAuthorizationWithSeeds(),
                new WarningCause.RouteCertificatesChanged(),
                new WarningCause.RouteTlsSwitched(),
                new WarningCause.AddressesChanged(servers),
                new WarningCause.ServerLimitLowered(limit, servers),
                new WarningCause.AccountLimitLowered(limit, "A"),
                new WarningCause.StreamLimitsLowered(
                        List.of("APP/foo"), List.of(SettingChange.changed("max_msgs", "100", "10"))),
                new WarningCause.StreamToleranceLost(
                        List.of("APP/foo"),
                        List.of(
                                new ToleranceLoss(site, GroupOutcome.NO_QUORUM, GroupOutcome.LOST),
                                new ToleranceLoss(
                                        new ToleranceLoss.OfServers(1), GroupOutcome.SURVIVES, GroupOutcome.LOST))),
                new WarningCause.MetaToleranceLost(
                        List.of(new ToleranceLoss(site, GroupOutcome.SURVIVES, GroupOutcome.NO_QUORUM))),
                new WarningCause.RecoveryLost(site.site(), "Obstacle."),
                new WarningCause.LifecycleChanged(List.of("stop")),
                new WarningCause.PermissionsChanged(List.of("APP")),
                new WarningCause.ImmutableStreamSetting(newer, "storage", List.of("APP/foo")),
                new WarningCause.NewFinding(
                        Diagnostic.of(Code.DU101, "t.yaml", Span.START, List.of(), "Message.\n\nFix.")),
                new WarningCause.NewSecretFiles(List.of("secrets/a.conf")),
                new WarningCause.NewReferencedFiles(List.of("accounts.conf")),
                new WarningCause.RoutesVariableOutdated("P_ROUTES"),
                new WarningCause.VariableUnreadable(new UnreadableVariable("PW", location)),
                new WarningCause.PartlyCompared(servers)));
        return causes;
    }
}
