package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.flow.MappedSubjects;
import io.stretchc.cluster.observe.messages.MessageReader;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.stages.replace.FormerAccounts;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.stages.replace.planning.ReplacementPlanner;
import io.stretchc.recovery.stages.replace.run.ReplacementRun;
import io.stretchc.recovery.stages.replace.run.ReplacementSession;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Applies a stage that replaces a stream. It holds the cluster lock, and checks the replacement again before it begins. */
final class ReplacementStageRun implements AutoCloseable {
    private final ApplyRun.Context context;
    private final ResolvedTopology topology;
    private final StreamReplacement approved;
    private final FormerAccounts formerAccounts;
    private final ApplyCluster cluster;

    /** Something that only the cluster can say. */
    interface Question {
        boolean holdsFor(ReplacementStageRun run) throws QueryFault;
    }

    ReplacementStageRun(ApplyRun.Context context, Path topologyFile, StreamReplacement approved) throws QueryFault {
        this.context = context;
        this.approved = approved;
        Connection connection = context.options().connection();
        try {
            topology = LiveTopology.load(
                            topologyFile.toString(), context.console().withoutMessages(), connection)
                    .topology();
        } catch (CredentialsException e) {
            throw QueryFault.login(e.getMessage());
        }
        formerAccounts = new FormerAccounts(
                topology, List.of(), approved.move() == null ? List.of() : List.of(approved.origin()));
        ResolvedTopology withLogins = IntermediateConfiguration.NONE
                .keeping(formerAccounts.findKept())
                .applyTo(topology);
        cluster = new ApplyCluster(connection, context.console(), withLogins, context.lockHolder());
    }

    /** Checks what must hold before the first stage, after which the servers may depend on this one. */
    void checkAhead() throws ApplyFailure, QueryFault {
        checkCredentials();
        if (!formerAccounts.findRetired().isEmpty()) {
            requireNone(new ReplacementPlanner(topology, cluster.look())
                    .findFormerAccounts().findRefusals().stream().findFirst());
        }
    }

    private void checkCredentials() throws ApplyFailure, QueryFault {
        new AccountCredentials(cluster, approved.accounts()).requirePresent("");
    }

    /** Returns what is left of the replacement, and refuses if that is impossible now, or not approved. */
    Optional<PendingReplacement> check() throws ApplyFailure, QueryFault {
        checkCredentials();
        ClusterSnapshot snapshot = cluster.lookWithAccounts();
        if (!context.options().dryRun() && !context.options().noLock()) {
            cluster.lock();
            snapshot = cluster.lookWithAccounts(); // The previous holder of the lock may have changed the cluster until
            // now.
        }
        var planner = new ReplacementPlanner(topology, snapshot);
        Optional<PendingReplacement> pending = planner.findAll().stream()
                .filter(found -> found.replacement().stream().equals(approved.stream()))
                .findFirst();
        boolean isCovered = pending.isPresent()
                ? approved.covers(pending.get().replacement())
                : approved.stream().in(snapshot).isPresent()
                        && (approved.keepsName()
                                || approved.origin().in(snapshot).isEmpty());
        if (!isCovered) {
            throw ApplyFailure.stale(
                    ApplyFailure.Reason.STREAM_SETTINGS_CHANGED,
                    List.of(Messages.format("stream `%s` is not the one that the plan replaces", approved.origin())));
        }
        requireNone(pending.flatMap(planner::findRefusal)
                .or(() -> planner.findFormerAccounts().findRefusals().stream().findFirst()));
        return pending;
    }

    private static void requireNone(Optional<Refusal> refusal) throws ApplyFailure {
        if (refusal.isPresent()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.PLAN_NO_LONGER_POSSIBLE,
                    "the stream cannot be replaced now\n\n%s\n\n%s",
                    refusal.get().problem(),
                    refusal.get().remedy());
        }
    }

    void apply(ApplyRun.StartListener listener, BooleanSupplier isInterrupted)
            throws ApplyFailure, QueryFault, RecorderFault {
        Optional<PendingReplacement> pending = check();
        Optional<String> exposure = findExposure();
        if (exposure.isPresent()) {
            if (pending.isEmpty()) {
                return; // The copy has lost its marks, which is the last change of a replacement.
            }
            throw ApplyFailure.stale(ApplyFailure.Reason.PLAN_STALE, List.of(exposure.get()));
        }
        listener.onStart();
        ReplacementRun.complete(
                approved,
                pending,
                account -> createSession(account, isInterrupted),
                (former, account) -> new LiveStreamTransfer(cluster, former, account));
    }

    /** Returns whether the stream has yet to be replaced, and clients can reach it. */
    boolean needsHiding() throws QueryFault {
        return findExposure().isPresent()
                && findAll().stream()
                        .anyMatch(pending -> pending.replacement().stream().equals(approved.stream()));
    }

    /** Returns whether no replacement is under way, so that no stream has a copy. */
    boolean areAllStreamsComplete() throws QueryFault {
        return findAll().stream().allMatch(PendingReplacement::isUntouched);
    }

    private List<PendingReplacement> findAll() throws QueryFault {
        return new ReplacementPlanner(topology, cluster.lookWithAccounts()).findAll();
    }

    /** Says which server lets clients reach a stream that must be hidden. */
    private Optional<String> findExposure() throws QueryFault {
        for (HiddenStream stream : approved.hiddenStreams()) {
            for (ServerState server : cluster.look().ownClusterServers()) {
                if (!MappedSubjects.read(cluster.system(), server, stream.account())
                        .containsAll(stream.subjects())) {
                    return Optional.of(Messages.format(
                            "server `%s` does not hide stream `%s` from clients", server.name(), stream.name()));
                }
            }
        }
        return Optional.empty();
    }

    private ReplacementSession createSession(String account, BooleanSupplier isInterrupted) throws QueryFault {
        Console console = context.console();
        boolean hasHiddenStream = approved.hiddenStreams().stream()
                .anyMatch(hidden -> hidden.account().equals(account));
        String api = hasHiddenStream ? HiddenStream.API_ALIAS : MessageReader.LOCAL_API;
        return new ReplacementSession(
                new LiveAccountStreams(cluster, account, api, console.clock()),
                cluster.look().oldestVersion().orElseThrow(),
                console.clock(),
                console,
                isInterrupted);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
