package io.stretchc.recovery.plan.limits;

import io.stretchc.cluster.safety.LoadCheck;
import io.stretchc.cluster.safety.Rejection;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Grouping;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.Refusal.Reason;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.EditedSettings;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.release.Upgrades;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link LoadCheck} to each restart of a plan, with the streams and consumers as the earlier steps leave them.
 * An instance checks one plan.
 */
final class RestartLoads {
    private static final String HOW_TO_EDIT =
            "declared ones in the topology, and others with `nats stream edit` or `nats consumer edit`";

    private record Finding(LoadCheck.Start start, Rejection rejection) {}

    private final PlanningContext context;
    private final ProjectedLimits limits;
    private final Map<StreamId, StreamState> streams = new LinkedHashMap<>();
    private final Set<ServerName> reloaded = new LinkedHashSet<>();
    private final List<Finding> findings = new ArrayList<>();

    /** Null if the streams have changed since it was created. */
    private @Nullable LoadCheck check;

    RestartLoads(PlanningContext context, List<Action> actions) {
        this.context = context;
        limits = new ProjectedLimits(context);
        context.snapshot().streams().forEach(stream -> streams.put(StreamId.of(stream), stream));
        actions.forEach(this::record);
    }

    /** Also checks the next restart of the servers that only reload, with the streams as the plan leaves them. */
    void checkLaterRestarts() {
        reloaded.forEach(server -> checkStart(server, null));
    }

    private void record(Action action) {
        limits.record(action);
        ServerName server = action.server();
        if (server != null && action.is(Trait.CONFIGURES_SERVER) && !action.is(Trait.RESTARTS_SERVER)) {
            reloaded.add(server);
        }
        action.restartedServers().forEach(restarted -> checkStart(restarted, action.installs()));
        StreamId stream = action.stream();
        if (stream != null) {
            streams.computeIfPresent(
                    stream,
                    (id, state) -> action.is(Trait.DELETES_STREAM) ? null : EditedSettings.after(state, action));
            check = null;
        }
    }

    private void checkStart(ServerName server, @Nullable ServerVersion installed) {
        context.snapshot().server(server).ifPresent(running -> {
            var start = new LoadCheck.Start(
                    server, Objects.requireNonNullElse(installed, running.version()), limits.of(server));
            currentCheck().findRejections(start).forEach(rejection -> findings.add(new Finding(start, rejection)));
        });
    }

    private LoadCheck currentCheck() {
        if (check == null) {
            ClusterSnapshot observed = context.snapshot();
            check = new LoadCheck(
                    context.topology(),
                    observed.with(observed.servers(), observed.meta(), List.copyOf(streams.values())));
        }
        return check;
    }

    /** Returns one refusal for each cause. */
    List<Refusal> findRefusals() {
        return Grouping.byKey(findings, finding -> finding.rejection().cause()).stream()
                .map(this::refuse)
                .toList();
    }

    private Refusal refuse(List<Finding> sameCause) {
        Finding first = sameCause.get(0);
        String rejected =
                Rejection.summarize(sameCause.stream().map(Finding::rejection).toList());
        ServerVersion version = first.start().version();
        return switch (first.rejection().cause()) {
            case VERSION ->
                Refusal.ofLiteral(
                        isRollbackTo(version) ? Reason.DOWNGRADE : Reason.VERSIONS,
                        """
                        These would stop working on nats-server %s: %s.

                        Change those settings: %s. Then run this command again.""",
                        version,
                        rejected,
                        HOW_TO_EDIT);
            case ACCOUNT_LIMIT -> Refusal.ofLiteral(Reason.ACCOUNT_LIMIT, """
                    When a server restarts, it would not load what exceeds the limits of an account: %s.

                    Raise the limit of the account, or change those settings: %s. Then run this command again.""", rejected, HOW_TO_EDIT);
            case SERVER_LIMIT -> Refusal.ofLiteral(Reason.SERVER_LIMIT, """
                    When a server restarts, it would not load what exceeds its `jetstream.limits`: %s.

                    Raise that limit under `extra`, or change those settings: %s. Then run this command again.""", rejected, HOW_TO_EDIT);
        };
    }

    private boolean isRollbackTo(ServerVersion version) {
        return context.runningVersions().stream().anyMatch(running -> Upgrades.isUpgrade(version, running));
    }
}
