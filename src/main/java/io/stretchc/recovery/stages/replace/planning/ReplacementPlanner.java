package io.stretchc.recovery.stages.replace.planning;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ParsedStreamConfig;
import io.stretchc.cluster.snapshot.ReplicaDamage;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.ReplacementRules;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.stages.replace.simulate.ReplacementSimulation;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the replacements that a cluster needs, and whether it has the servers and the room for them. */
public record ReplacementPlanner(ResolvedTopology topology, ClusterSnapshot snapshot) {
    /** A stored message takes up to this much more in a file than in memory. */
    private static final long FILE_OVERHEAD_BYTES = 18;

    public List<PendingReplacement> findAll() {
        return topology.source().streams().stream()
                .flatMap(declared -> PendingReplacement.find(declared, snapshot).stream())
                .toList();
    }

    public FormerAccounts findFormerAccounts() {
        return FormerAccounts.of(topology, snapshot.streams(), findAll());
    }

    public Optional<Refusal> findRefusal(PendingReplacement pending) {
        return new ReplacementRules(
                        topology, snapshot.streams(), snapshot.oldestVersion().orElseThrow())
                .findRefusal(pending)
                .or(() -> pending.isCommitted()
                        ? Optional.empty()
                        : refuseUnsettled(pending).or(() -> refuseWithoutRoom(pending)));
    }

    /** Also simulates it, which takes longer. */
    public Optional<Refusal> verify(PendingReplacement pending) {
        return findRefusal(pending)
                .or(() -> ReplacementSimulation.findRefusal(
                        pending, snapshot.oldestVersion().orElseThrow()));
    }

    private Optional<Refusal> refuseUnsettled(PendingReplacement pending) {
        StreamState source = pending.source();
        boolean isSettled = source.live().leader() != null
                && source.live().replicas().size() == source.config().replicas()
                && source.live().pendingChange() == null
                && ReplicaDamage.find(snapshot, source).isEmpty();
        if (!isSettled) {
            return refuse(
                    Refusal.Reason.STREAM_NOT_SETTLED,
                    pending,
                    "it is not fully replicated",
                    "Run `stretchc status TOPOLOGY`.");
        }
        if (findCandidates(source).stream().map(ServerState::cluster).distinct().count() > 1) {
            return refuse(
                    Refusal.Reason.UNSUPPORTED_CHANGE,
                    pending,
                    "its placement names no cluster, so its copy could be created in another one",
                    "Name the cluster that has it, with `nats stream edit --cluster`.");
        }
        if (findCandidates(source).size() < source.config().replicas()) {
            return refuse(
                    Refusal.Reason.TOO_FEW_SERVERS,
                    pending,
                    "too few running servers have the tags of its placement",
                    "Start these servers, or give further ones these tags in the same change.");
        }
        return Optional.empty();
    }

    /** The meta leader may place a copy on any of these. */
    private List<ServerState> findCandidates(StreamState stream) {
        String cluster = Objects.requireNonNullElse(stream.config().placementCluster(), "");
        return snapshot.ownClusterServers().stream()
                .filter(server -> server.jetstream() == ServerState.JetStream.ENABLED
                        && Tag.matches(server.tags(), stream.config().placementTags()))
                .filter(server -> cluster.isEmpty() || cluster.equals(server.cluster()))
                .toList();
    }

    private Optional<Refusal> refuseWithoutRoom(PendingReplacement pending) {
        StreamState source = pending.source();
        StreamReplacement replacement = pending.replacement();
        ParsedStreamConfig result = ParsedStreamConfig.parse(pending.result().json());
        String storage = result.storage();
        boolean changesStorage = !storage.equals(source.config().storage());
        long bytes = replacement.bytes()
                + (changesStorage && storage.equals("file") ? replacement.messages() * FILE_OVERHEAD_BYTES : 0);
        if (result.maxBytes() > 0 && changesStorage && bytes > result.maxBytes()) {
            return refuse(
                    Refusal.Reason.INSUFFICIENT_STORAGE,
                    pending,
                    Messages.format("its messages take up to %s bytes in files, which exceeds `max_bytes`", bytes),
                    "Raise `max_bytes` of the stream in the same change.");
        }
        // Under the same name, two copies exist at a time, and only an origin in the same storage makes room for the
        // second.
        int copies = (replacement.keepsName() || replacement.move() != null) && changesStorage ? 2 : 1;
        long each = Math.max(bytes, result.maxBytes());
        List<StreamState> staying = snapshot.streams().stream()
                .filter(stream -> stream.equals(source) || !pending.parts().contains(stream))
                .toList();
        Map<ServerName, Long> reserved = JetStreamLimits.sumReservations(staying, storage);
        for (ServerState server : findCandidates(source)) {
            ServerState.Usage usage = server.live().usage();
            long needed = Math.max(usage.used(storage), reserved.getOrDefault(server.name(), 0L)) + copies * each;
            long limit = findLimit(server, storage);
            if (limit > 0 && needed > limit) {
                return refuse(
                        Refusal.Reason.INSUFFICIENT_STORAGE,
                        pending,
                        Messages.format(
                                "server `%s` would need %s bytes of %s storage with the copy, and has %s",
                                server.name(), needed, storage, limit),
                        "Free some storage, or raise the limit of the server in the same change.");
            }
        }
        Optional<String> inNewAccount = replacement.move() == null
                ? Optional.empty()
                : new NewAccountRoom(topology, snapshot).explainExcess(pending, each);
        if (inNewAccount.isPresent()) {
            return refuse(
                    Refusal.Reason.ACCOUNT_LIMIT,
                    pending,
                    Messages.format(
                                    "account `%s` cannot take it: ",
                                    replacement.stream().account())
                            + inNewAccount.get(),
                    "Raise the limits of that account in the same change.");
        }
        return new JetStreamLimits(topology.source(), snapshot)
                .account(source.account())
                .filter(account -> replacement.usesMirror())
                .map(account -> account.withUsageOf(staying))
                .flatMap(account ->
                        account.explainExcessOfNewStreams(1, source.config().replicas(), storage, copies * each))
                .flatMap(excess -> refuse(
                        Refusal.Reason.ACCOUNT_LIMIT,
                        pending,
                        "its account has no room for the copy: " + excess,
                        "Raise the limits of the account in the same change."));
    }

    /** The servers get their declared limits before any stream is replaced. */
    private long findLimit(ServerState server, String storage) {
        return topology.backbone()
                .server(server.name())
                .map(model -> model.limits().storage(storage))
                .filter(declared -> declared > 0)
                .orElse(server.live().usage().limit(storage));
    }

    private static Optional<Refusal> refuse(
            Refusal.Reason reason, PendingReplacement pending, String cause, String remedy) {
        return Optional.of(ReplacementRules.refuse(reason, pending.replacement(), cause, remedy));
    }
}
