package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.warning.PlanWarning;
import io.stretchc.recovery.plan.warning.VersionWarning;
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
            warnings.add(new VersionWarning.UnknownRunningVersion(running));
        }
        for (ServerVersion installed : filterUnknown(
                steps.stream().flatMap(step -> Stream.ofNullable(step.action().installs())))) {
            warnings.add(new VersionWarning.UnknownTargetVersion(installed, context.version()));
        }
        return warnings;
    }

    private static List<ServerVersion> filterUnknown(Stream<ServerVersion> versions) {
        return versions.filter(version -> !KnownVersions.isKnown(version))
                .distinct()
                .sorted()
                .toList();
    }
}
