package io.stretchc.change.diff;

import io.stretchc.change.diff.DestructiveChange.AffectedServers;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.Limits;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.release.ChangeEffects;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Streams that a change would make nats-server delete or stop serving.
 *
 * @param affected the names of the accounts or settings if the change is about those, and otherwise of the servers
 */
public record StreamsAtRisk(DestructiveChange change, List<String> affected) {
    /** Returns what happens to which streams. */
    public String sentence() {
        return impact() + " " + cause();
    }

    String impact() {
        return change.describeImpact(affected);
    }

    String cause() {
        return change.describeCause(affected);
    }

    /** Returns how to make the change without losing the streams. */
    public String remedy() {
        return change.remedy();
    }

    /**
     * Returns the risks of a change between two topologies, for any streams that may exist.
     *
     * @param emptied the accounts whose streams move to others first
     */
    static List<StreamsAtRisk> of(
            MeasuredEffects effects,
            ResolvedTopology before,
            ResolvedTopology after,
            List<ServerChange> servers,
            List<String> emptied) {
        if (before.backbone().voters().isEmpty()) {
            return List.of();
        }
        Stream<AccountName> declared =
                before.source().access().accounts().stream().map(AccountSpec::name);
        List<String> accounts = Stream.concat(declared, Stream.of(AccountName.GLOBAL))
                .map(AccountName::text)
                .filter(before.source().access().servesStreams())
                .toList();
        return of(
                effects,
                servers,
                Lists.without(accounts, emptied),
                after,
                (server, scope) -> mayBeAffected(before, scope));
    }

    private static boolean mayBeAffected(ResolvedTopology before, AffectedServers scope) {
        return switch (scope) {
            case ALL, WITH_REPLICAS, NEEDED_FOR_QUORUM -> true;
            case OVER_LIMIT -> false;
            case CONNECTED_TO_OTHER_CLUSTERS ->
                !before.backbone().externalGateways().isEmpty();
        };
    }

    /** Returns the risks of a change for the observed streams. */
    public static List<StreamsAtRisk> of(
            MeasuredEffects effects, ClusterSnapshot snapshot, ResolvedTopology after, List<ServerChange> servers) {
        return of(effects, snapshot, after, servers, List.of());
    }

    /** Leaves out the accounts whose streams move to others first. */
    public static List<StreamsAtRisk> of(
            MeasuredEffects effects,
            ClusterSnapshot snapshot,
            ResolvedTopology after,
            List<ServerChange> servers,
            List<String> emptied) {
        boolean reconfiguresServers = servers.stream()
                .anyMatch(s -> s.effect() == ServerChange.Effect.RELOAD || s.effect() == ServerChange.Effect.RESTART);
        List<String> accounts = reconfiguresServers
                ? snapshot.streams().stream().map(StreamState::account).toList()
                : List.of();
        var risks = new ArrayList<StreamsAtRisk>();
        if (!accounts.isEmpty()) {
            risks.addAll(of(
                    effects,
                    servers,
                    Lists.without(accounts, emptied),
                    after,
                    (server, scope) -> isAffected(snapshot, after, server, scope)));
        }
        List<String> outsiders = findRunningOutsiders(snapshot, after.backbone(), servers);
        if (!outsiders.isEmpty() && DestructiveChange.RUNNING_CLUSTER.isMeasured(effects)) {
            risks.add(new StreamsAtRisk(DestructiveChange.RUNNING_CLUSTER, outsiders));
        }
        return risks;
    }

    /** Returns the voters of added clusters that already run, although they are no peers of the meta group. */
    private static List<String> findRunningOutsiders(
            ClusterSnapshot snapshot, ClusterModel after, List<ServerChange> servers) {
        Set<String> added = servers.stream()
                .flatMap(change -> ClusterChanges.findNewGateways(change, after).stream())
                .collect(Collectors.toSet());
        return after.voters().stream()
                .filter(server -> after.isSuperCluster() && added.contains(server.cluster()))
                .map(ServerModel::name)
                .filter(name ->
                        snapshot.server(name).isPresent() && !snapshot.meta().mayHaveMember(name))
                .map(ServerName::text)
                .toList();
    }

    /** A plan lets the servers of the topology's own clusters join empty, so gateways to those are safe. */
    private static boolean connectsOnlyOwnClusters(ServerChange change, ResolvedTopology after) {
        return after.source().namesClusters()
                && after.backbone()
                        .clusterNames()
                        .containsAll(ClusterChanges.findNewGateways(change, after.backbone()));
    }

    private static List<StreamsAtRisk> of(
            MeasuredEffects effects,
            List<ServerChange> servers,
            Collection<String> accounts,
            ResolvedTopology after,
            BiPredicate<ServerName, AffectedServers> isAffected) {
        var risks = new ArrayList<StreamsAtRisk>();
        for (DestructiveChange change : DestructiveChange.values()) {
            List<ServerName> affected = servers.stream()
                    .filter(change::appliesTo)
                    .filter(server -> change != DestructiveChange.GATEWAY || !connectsOnlyOwnClusters(server, after))
                    .filter(server ->
                            change != DestructiveChange.STORE_DIR || !LostStores.isMoved(server, after.backbone()))
                    .map(ServerChange::name)
                    .filter(s -> isAffected.test(s, change.affectedServers))
                    .toList();
            if (!affected.isEmpty()) {
                risks.add(new StreamsAtRisk(
                        change, affected.stream().map(ServerName::text).toList()));
            }
        }
        var unreachable = new TreeSet<>(accounts);
        unreachable.removeIf(after.source().access().servesStreams());
        if (unreachable.remove(AccountName.GLOBAL.text())) {
            risks.add(new StreamsAtRisk(DestructiveChange.GLOBAL_ACCOUNT, List.of(AccountName.GLOBAL.text())));
        }
        if (!unreachable.isEmpty()) {
            risks.add(new StreamsAtRisk(DestructiveChange.ACCOUNT, List.copyOf(unreachable)));
        }
        List<String> others = findOtherDestructiveSettings(effects, servers);
        if (!others.isEmpty() && after.backbone().servers().size() > 1) {
            risks.add(new StreamsAtRisk(DestructiveChange.OTHER, others));
        }
        return risks.stream().filter(risk -> risk.change.isMeasured(effects)).toList();
    }

    /** {@link ClusterChanges} explains a new name of the cluster, and {@link EncryptionChanges} a new key. */
    private static List<String> findOtherDestructiveSettings(MeasuredEffects effects, List<ServerChange> servers) {
        return servers.stream()
                .filter(server -> server.effect() != ServerChange.Effect.IMPOSSIBLE)
                .flatMap(server -> effects.find(ChangeEffects.Effect.DESTRUCTIVE, server))
                .filter(key -> !DestructiveChange.describes(key) && !EncryptionChanges.explains(key))
                .map(ChangedKey::name)
                .distinct()
                .sorted()
                .toList();
    }

    private static boolean isAffected(
            ClusterSnapshot snapshot, ResolvedTopology after, ServerName server, AffectedServers scope) {
        List<StreamState> hostedStreams =
                snapshot.streams().stream().filter(s -> s.hasMember(server)).toList();
        return switch (scope) {
            case ALL -> true;
            case WITH_REPLICAS -> !hostedStreams.isEmpty();
            case NEEDED_FOR_QUORUM ->
                hostedStreams.stream().anyMatch(s -> s.members().size() < 3);
            case CONNECTED_TO_OTHER_CLUSTERS ->
                !snapshot.connectedClusterVoters().isEmpty();
            case OVER_LIMIT -> {
                Limits limits =
                        after.backbone().server(server).map(ServerModel::limits).orElse(null);
                yield limits != null
                        && snapshot.server(server)
                                .map(ServerState::live)
                                .filter(n -> exceeds(n.usage().storage(), limits.maxFileStore())
                                        || exceeds(n.usage().memory(), limits.maxMemoryStore()))
                                .isPresent();
            }
        };
    }

    private static boolean exceeds(long used, @Nullable Bytes limit) {
        return limit != null && used > limit.count();
    }

    Warning toWarning() {
        return new DataLoss.StreamsEndangered(this);
    }
}
