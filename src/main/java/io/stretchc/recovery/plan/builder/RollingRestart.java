package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.PlanningContext;
import io.stretchc.recovery.plan.context.Lists;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Restarts servers one at a time: site by site, those of preferred sites later, and the meta leader last. */
public final class RollingRestart {
    private final PlanningContext facts;
    private final PlanBuilder steps;
    private final List<ServerName> members;
    private @Nullable ServerName leader;

    /**
     * Creates the order of restarts.
     *
     * @param members all members that are to answer while one of them restarts
     */
    public RollingRestart(PlanningContext facts, PlanBuilder steps, Collection<ServerName> members) {
        this.facts = facts;
        this.steps = steps;
        this.members = List.copyOf(members);
        leader = facts.leader();
    }

    /**
     * Restarts servers: members of the meta group, then those without JetStream.
     *
     * @param suffix what tells the ids of these steps from those of another round
     * @param last the reason why the last of them must lead the meta group before; null if any server may lead it
     * @param restart adds the step for a server, during which the others answer
     */
    public void each(
            Collection<ServerName> servers,
            String suffix,
            @Nullable String last,
            BiConsumer<ServerName, List<ServerName>> restart) {
        List<ServerName> order = servers.stream()
                .sorted(Comparator.comparing((ServerName n) -> facts.serversWithoutJetStream.containsKey(n))
                        .thenComparing(n -> n.equals(facts.leader()))
                        .thenComparing(n -> facts.preferredLeaders(like(n)).contains(n))
                        .thenComparing(facts::siteOf)
                        .thenComparing(n -> n))
                .toList();
        ServerName end = order.stream()
                .filter(n -> !facts.serversWithoutJetStream.containsKey(n))
                .reduce((one, next) -> next)
                .orElse(null);
        if (last != null && end != null && !end.equals(leader)) {
            steps.moveMetaLeader(List.of(end), "lead-meta-" + end + suffix).because(last);
            leader = end;
        }
        for (ServerName server : order) {
            List<ServerName> others = Lists.without(like(server), List.of(server));
            if (server.equals(leader) && !others.isEmpty()) {
                steps.moveMetaLeader(others, "lead-meta-off-" + server + suffix)
                        .because("It is the last server to restart, and a server that is stopped must not lead.");
                leader = null;
            }
            restart.accept(server, others);
        }
    }

    /** The servers that answer while this one restarts, and itself: the members, or those without JetStream. */
    private Collection<ServerName> like(ServerName server) {
        return facts.serversWithoutJetStream.containsKey(server) ? facts.serversWithoutJetStream.keySet() : members;
    }
}
