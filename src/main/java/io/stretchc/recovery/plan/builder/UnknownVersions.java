package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanWarning;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.KnownVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Warnings for a plan that involves versions of nats-server which stretchc does not know. */
final class UnknownVersions {
    private UnknownVersions() {}

    /** Returns one warning for each unknown version that a server runs, and one for each that a step installs. */
    static List<PlanWarning> warnings(PlanningContext context, List<Step> steps) {
        var warnings = new ArrayList<PlanWarning>();
        for (ServerVersion running :
                filterUnknown(context.snapshot().ownClusterServers().stream().map(ServerState::version))) {
            warnings.add(
                    PlanWarning.of(WarningKind.UNKNOWN_RUNNING_VERSION, """
                Servers run nats-server %s, which is unknown to this version of stretchc.%s Elections, reloads
                and stream moves may behave differently. Update stretchc, or test this plan in a lab first.""", running, describeAssumption(running)));
        }
        for (ServerVersion installed : filterUnknown(
                steps.stream().flatMap(step -> Stream.ofNullable(step.action().installs())))) {
            warnings.add(PlanWarning.of(
                    WarningKind.UNKNOWN_TARGET_VERSION,
                    """
                This plan installs nats-server %s, which is unknown to this version of stretchc.%s Not checked:
                whether it exists, accepts the configurations, reads the stores, and can run alongside %s.
                Update stretchc, or read the release notes and test the upgrade in a lab first.""",
                    installed,
                    describeAssumption(installed),
                    context.version()));
        }
        return warnings;
    }

    private static List<ServerVersion> filterUnknown(Stream<ServerVersion> versions) {
        return versions.filter(version -> !KnownVersions.isKnown(version))
                .distinct()
                .sorted()
                .toList();
    }

    private static String describeAssumption(ServerVersion version) {
        return KnownVersions.findAssumedEquivalent(version)
                .map(known -> " The plan assumes that it behaves like " + known + ".")
                .orElse("");
    }
}
