package io.stretchc.recovery.plan.builder;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Orders restarts so that leaders move as seldom as possible: site by site, preferred sites later, then the meta
 * leader, and finally the servers without JetStream. The meta leader steps down before its own restart. Servers that
 * have not loaded a replica come first, because the others cannot stop without it.
 */
public final class RollingRestart {
    /** Adds the step that restarts one server. */
    @FunctionalInterface
    public interface RestartStep {
        void add(ServerName server, List<ServerName> serversThatMustBeUp);
    }

    private final PlanningContext context;
    private final ClusterSteps steps;
    private final List<ServerName> members;

    /** The meta leader after the steps so far; null once any server may lead. */
    private @Nullable ServerName expectedLeader;

    /**
     * Creates a rolling restart, which may have several rounds.
     *
     * @param members the members of the meta group that must be reachable while one of them restarts
     */
    public RollingRestart(PlanningContext context, PlanBuilder builder, Collection<ServerName> members) {
        this.context = context;
        this.members = List.copyOf(members);
        steps = builder.cluster();
        expectedLeader = context.metaLeader();
    }

    public void restart(Collection<ServerName> servers, RestartStep restartStep) {
        restartInOrder(sort(servers), "", restartStep);
    }

    /**
     * Restarts servers after making the last member in the order the meta leader, so that all others restart under it.
     *
     * @param idSuffix what distinguishes the step ids of this round from those of other rounds
     * @param reason why that member must lead
     */
    public void restartWithLeaderLast(
            Collection<ServerName> servers, String idSuffix, String reason, RestartStep restartStep) {
        restartInOrderWithLeaderLast(sort(servers), idSuffix, reason, restartStep);
    }

    /** Restarts servers whose configurations work only in this order. */
    public void restartInFixedOrder(List<ServerName> order, RestartStep restartStep) {
        if (expectedLeader != null && order.contains(expectedLeader)) {
            restartInOrderWithLeaderLast(
                    order, "", "The order of the restarts is fixed, and the meta leader comes last.", restartStep);
        } else {
            restartInOrder(order, "", restartStep);
        }
    }

    private void restartInOrderWithLeaderLast(
            List<ServerName> order, String idSuffix, String reason, RestartStep restartStep) {
        List<ServerName> membersInOrder =
                order.stream().filter(this::hasJetStream).toList();
        if (!membersInOrder.isEmpty()) {
            ServerName lastMember = membersInOrder.get(membersInOrder.size() - 1);
            if (!lastMember.equals(expectedLeader)) {
                steps.moveMetaLeader(List.of(lastMember), "lead-meta-" + lastMember + idSuffix)
                        .addWithReason(reason);
                expectedLeader = lastMember;
            }
        }
        restartInOrder(order, idSuffix, restartStep);
    }

    /**
     * Restarts servers, and makes the first of them the meta leader, so that all others restart under it.
     *
     * @param idSuffix what distinguishes the step ids of this round from those of other rounds
     * @param reason why that member must lead
     */
    public void restartWithLeaderFirst(
            Collection<ServerName> servers, String idSuffix, String reason, RestartStep restartStep) {
        List<ServerName> order = sort(servers);
        boolean leaderRestarts = expectedLeader == null || order.contains(expectedLeader);
        if (!leaderRestarts || order.stream().filter(this::hasJetStream).count() < 2) {
            restartInOrder(order, idSuffix, restartStep);
            return;
        }
        ServerName first = order.stream()
                .filter(server -> hasJetStream(server) && !server.equals(expectedLeader))
                .findFirst()
                .orElseThrow();
        restartInOrder(List.of(first), idSuffix, restartStep);
        steps.moveMetaLeader(List.of(first), "lead-meta-" + first + idSuffix).addWithReason(reason);
        expectedLeader = first;
        restartInOrder(Lists.without(order, List.of(first)), idSuffix, restartStep);
    }

    /**
     * Reboots hosts in the order of their last servers.
     *
     * @param hosts the running servers of each host
     * @param addStep receives the servers of a host, and those that must be up
     */
    public void reboot(Collection<List<ServerName>> hosts, BiConsumer<List<ServerName>, List<ServerName>> addStep) {
        List<ServerName> order = sort(hosts.stream().flatMap(List::stream).toList());
        List<List<ServerName>> hostsInOrder = hosts.stream()
                .map(this::sort)
                .sorted(Comparator.comparing(servers -> order.indexOf(servers.get(servers.size() - 1))))
                .toList();
        for (List<ServerName> servers : hostsInOrder) {
            List<ServerName> others = Lists.without(groupOf(servers.get(0)), servers);
            servers.forEach(server -> moveMetaLeaderOff(server, others, ""));
            addStep.accept(servers, others);
        }
    }

    private void restartInOrder(List<ServerName> order, String idSuffix, RestartStep restartStep) {
        for (ServerName server : order) {
            List<ServerName> others = Lists.without(groupOf(server), List.of(server));
            moveMetaLeaderOff(server, others, idSuffix);
            restartStep.add(server, others);
        }
    }

    private void moveMetaLeaderOff(ServerName server, List<ServerName> others, String idSuffix) {
        if (server.equals(expectedLeader) && !others.isEmpty()) {
            steps.moveMetaLeader(others, "lead-meta-off-" + server + idSuffix)
                    .addWithReason("The meta leader steps down before its own restart, which comes last.");
            expectedLeader = null;
        }
    }

    private List<ServerName> sort(Collection<ServerName> servers) {
        Set<ServerName> withUnloaded = context.unloaded().servers();
        // Each boolean key sorts the servers for which it is true to the end.
        return servers.stream()
                .sorted(Comparator.comparing((ServerName server) -> !hasJetStream(server))
                        .thenComparing(server -> !withUnloaded.contains(server))
                        .thenComparing(server -> server.equals(context.metaLeader()))
                        .thenComparing(server ->
                                context.preferredLeaders(groupOf(server)).contains(server))
                        .thenComparing(context::failureScopeOf)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /** Returns the servers of which only one may be down at a time: the members, or the servers without JetStream. */
    private Collection<ServerName> groupOf(ServerName server) {
        return hasJetStream(server)
                ? members
                : context.serversWithoutJetStream().keySet();
    }

    private boolean hasJetStream(ServerName server) {
        return !context.serversWithoutJetStream().containsKey(server);
    }
}
