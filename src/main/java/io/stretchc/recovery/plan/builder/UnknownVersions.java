package io.stretchc.recovery.plan.builder;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.KnownReleases;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The warnings of a plan that rests on versions of nats-server which stretchc does not know. */
final class UnknownVersions {
    private UnknownVersions() {}

    /** One for each such version that a server runs, and one for each that a step installs. */
    static List<String> warnings(PlanningContext facts, List<Step> steps) {
        var warnings = new ArrayList<String>();
        unknown(facts.snapshot.members().stream().map(server -> server.version()))
                .forEach(running -> warnings.add(Messages.text("""
                        Servers run nats-server %s, which is unknown to this version of stretchc.%s Its elections, reloads
                        and stream moves may differ. Update stretchc, or rehearse this plan in a lab
                        first.""", running, assumption(running))));
        unknown(steps.stream().flatMap(step -> Stream.ofNullable(step.action().installs())))
                .forEach(target -> warnings.add(Messages.text("""
                        This plan installs nats-server %s, which is unknown to this version of stretchc.%s It was not
                        checked that it exists, accepts the configurations, reads the stores, or can run beside %s. Update
                        stretchc, or read its release notes and rehearse the upgrade in a lab
                        first.""", target, assumption(target), facts.version)));
        return warnings;
    }

    private static Stream<ServerVersion> unknown(Stream<ServerVersion> versions) {
        return versions.filter(version -> !KnownReleases.knows(version))
                .distinct()
                .sorted();
    }

    private static String assumption(ServerVersion version) {
        return KnownReleases.standsFor(version)
                .map(known -> " The plan assumes that it behaves like " + known + ".")
                .orElse("");
    }
}
