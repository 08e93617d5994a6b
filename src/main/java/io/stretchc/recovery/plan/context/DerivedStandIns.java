package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import java.util.List;
import java.util.Optional;

/**
 * Protects running stand-ins that the topology does not declare. Their hosts and ports follow from the version and from
 * the last server of their site, so a change of either would lose track of them.
 */
public final class DerivedStandIns {
    private DerivedStandIns() {}

    /**
     * Returns a refusal if such stand-ins run.
     *
     * @param cause how the plan would lose track of them, as a sentence without its full stop
     */
    public static Optional<Refusal> refuseUnlessDeclared(PlanningContext context, String cause) {
        List<ServerName> derived = find(context).stream().map(ServerModel::name).toList();
        if (derived.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Refusal.of(Refusal.Reason.STANDBYS_MISSING, """
                The stand-ins for %s are running, but are not in the topology. %s.

                Declare them under `stand_ins` of the site that runs them, with the hosts, ports, tags and store
                directories that they have now. Then run this command again.""", derived, cause));
    }

    /** Returns the running stand-ins that the topology does not declare. */
    public static List<ServerModel> find(PlanningContext context) {
        return context.runningStandIns().stream()
                .flatMap(name -> context.runningModel(name).stream())
                .filter(ServerModel::isDerived)
                .toList();
    }
}
