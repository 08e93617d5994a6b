package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Resolver;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.language.topology.Site;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the generations under which servers run after a failback, and reads a topology as if it declared them. The
 * drivers that compile their own configurations therefore need no edit of {@code generation}.
 */
public final class Generations {
    /** How many generations are compared with a peer of which only the ID is known. */
    private static final int LOOKAHEAD = 100;

    private Generations() {}

    /** Returns whether a topology can follow the running generations. Mirrored sites keep their names. */
    public static boolean canAdvance(ResolvedTopology topology) {
        return topology.source().lifecycle().managesHosts()
                && !topology.isMirrored()
                && !topology.backbone().isMirroredSite();
    }

    /**
     * Returns the names of the servers that are at a later generation than the topology declares. While a site is
     * failed over or its failback is under way, those are the names that it had when it was lost.
     *
     * @param snapshot null if no server responds
     */
    public static List<ServerName> findLaterNames(
            ResolvedTopology topology, @Nullable ClusterSnapshot snapshot, HostInventory inventory) {
        if (!canAdvance(topology)) {
            return List.of();
        }
        Set<String> peers = snapshot == null ? findPeersInService(inventory) : findPeers(snapshot);
        Set<String> lost = inventory.hosts().values().stream()
                .flatMap(host -> host.lossEpochs().keySet().stream())
                .collect(Collectors.toSet());
        var names = new ArrayList<ServerName>();
        for (Site site : topology.source().sites()) {
            List<History> histories = site.servers().stream()
                    .map(server -> History.of(server, peers, lost))
                    .toList();
            boolean isSettled = histories.stream().allMatch(History::isSettled);
            for (History history : histories) {
                List<ServerName> known = isSettled ? history.present() : history.lost();
                if (!known.isEmpty()) {
                    names.add(known.get(known.size() - 1));
                }
                names.remove(history.server().currentName());
            }
        }
        return List.copyOf(names);
    }

    /** The names of one server from its declared generation on, the oldest first. */
    private record History(ServerSpec server, List<ServerName> present, List<ServerName> lost) {
        static History of(ServerSpec server, Set<String> peers, Set<String> lostInstances) {
            List<ServerName> names = listNames(server).toList();
            return new History(
                    server,
                    names.stream().filter(name -> peers.contains(name.peerId())).toList(),
                    names.stream()
                            .filter(name -> lostInstances.contains(ServerLocation.toIdentifier(name.text())))
                            .toList());
        }

        /** A server that is neither present nor lost has not joined yet. */
        boolean isSettled() {
            return present.size() == 1 || (present.isEmpty() && lost.isEmpty());
        }
    }

    private static Stream<ServerName> listNames(ServerSpec server) {
        return IntStream.rangeClosed(server.generation(), server.generation() + LOOKAHEAD)
                .mapToObj(server::nameForGeneration);
    }

    private static Set<String> findPeers(ClusterSnapshot snapshot) {
        Stream<Member> members = snapshot.meta().members().isEmpty()
                ? snapshot.streams().stream().flatMap(stream -> stream.members().stream())
                : snapshot.meta().members().stream();
        return Stream.concat(
                        snapshot.ownClusterServers().stream()
                                .map(server -> server.name().peerId()),
                        members.map(Member::peer))
                .collect(Collectors.toSet());
    }

    private static Set<String> findPeersInService(HostInventory inventory) {
        return inventory
                .servers()
                .filter(server -> server.isInService() && !inventory.isLost(server.location()))
                .map(server -> server.location().server().peerId())
                .collect(Collectors.toSet());
    }

    /**
     * Returns a topology as if it declared the latest generation that each server has among these names.
     *
     * @param declared a topology without derived standby servers, and without a failure scope
     */
    public static ResolvedTopology advance(ResolvedTopology declared, Collection<ServerName> names) {
        if (names.isEmpty()) {
            return declared;
        }
        List<Site> sites = declared.source().sites().stream()
                .map(site -> site.servers().isEmpty()
                        ? site
                        : site.withServers(site.servers().stream()
                                .map(server -> advance(server, names))
                                .toList()))
                .toList();
        return Resolver.resolve(declared.source().withSites(sites), List.of());
    }

    private static ServerSpec advance(ServerSpec server, Collection<ServerName> names) {
        int generation = IntStream.rangeClosed(server.generation(), server.generation() + LOOKAHEAD)
                .filter(candidate -> names.contains(server.nameForGeneration(candidate)))
                .max()
                .orElse(server.generation());
        return new ServerSpec(
                server.name(), generation, server.dc(), server.region(), server.unique(), server.settings());
    }

    /** Returns the replacements that are regular servers after a plan. */
    public static List<ServerName> findNewNames(Plan plan, PlanInput input) {
        if (!canAdvance(input.topology())) {
            return List.of();
        }
        List<ServerName> started = plan.steps().stream()
                .map(Step::action)
                .flatMap(action -> Stream.ofNullable(action.startedServer()))
                .toList();
        boolean isFailback = plan.scenario() instanceof Scenario.Restore;
        return ServerModel.names(input.topology().backbone().standbys(Role.REPLACEMENT)).stream()
                .filter(name -> started.contains(name)
                        || (isFailback && input.snapshot().server(name).isPresent()))
                .toList();
    }
}
