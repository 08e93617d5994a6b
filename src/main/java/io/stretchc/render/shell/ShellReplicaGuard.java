package io.stretchc.render.shell;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.risk.GuardedActions;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that the replicas of streams are equal before a step of a shell runbook discards or copies one. The script cannot
 * tell which of two replicas is right, so it stops or asks at any difference. Its functions are in {@code replicas.sh}.
 */
public final class ShellReplicaGuard {
    private static final Set<LossEntry.Impact> WITHOUT_QUORUM = EnumSet.of(
            LossEntry.Impact.MINORITY_ALIVE,
            LossEntry.Impact.ONE_COPY_ALIVE,
            LossEntry.Impact.NONE_ALIVE,
            LossEntry.Impact.SINGLE_LOST);

    private final Plan plan;
    private final GuardedActions guarded;
    private final boolean isFailover;
    private final Set<StreamId> streamsWithoutQuorum;

    public ShellReplicaGuard(Plan plan) {
        this.plan = plan;
        guarded = new GuardedActions(plan.steps());
        isFailover = plan.steps().stream()
                .anyMatch(step -> !step.action().lostSites().isEmpty());
        streamsWithoutQuorum = findListed(loss -> isFailover && WITHOUT_QUORUM.contains(loss.impact()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the functions, and the differences that the plan allows for; nothing if no step needs them. */
    public String renderDefinitions() {
        if (plan.steps().stream().allMatch(step -> select(step).isEmpty())) {
            return "";
        }
        Stream<StreamId> damageAllowed = Stream.concat(
                findListed(loss -> loss.impact().isAboutDamage()), plan.streamsWithUnconsumedMessagesAtRisk().stream());
        return "DAMAGE_ALLOWED=" + (isFailover ? "'*'" : quoteStreams(damageAllowed)) + "\n"
                + PackagedText.read("render/replicas.sh");
    }

    /** Returns the lines that precede the action of a step. */
    public List<String> renderCheck(Step step) {
        return select(step).stream()
                .flatMap(selection -> Stream.of(
                        "readings=0",
                        ShellText.retryLine(
                                step, "the replicas have the same messages", "replicas_match " + selection)))
                .toList();
    }

    private List<String> select(Step step) {
        return guarded.before(step).map(this::select).orElse(List.of());
    }

    /**
     * Returns the arguments of each comparison. Writes come first in a failover: it compares no stream that has lost its
     * quorum, and nothing before it removes or stops a server, which is a lost one or an arbiter.
     */
    private List<String> select(Action action) {
        StreamId stream = action.stream();
        if (stream != null) {
            return streamsWithoutQuorum.contains(stream)
                    ? List.of()
                    : selectStream(action, stream).stream().toList();
        }
        if (isFailover) {
            return List.of();
        }
        Stream<String> leaving = Stream.concat(
                        Stream.ofNullable(action.stoppedServer()),
                        Stream.ofNullable(action.removedMetaPeer()).flatMap(peer -> Stream.ofNullable(peer.name())))
                .map(ShellReplicaGuard::selectServer);
        Stream<String> restarting =
                action.restartedServers().stream().map(server -> selectServer(server) + " STORAGE=memory");
        return Stream.concat(leaving, restarting).toList();
    }

    private static String selectServer(ServerName server) {
        return "--accounts SERVER=" + ShellText.quoteName(server.text());
    }

    private static Optional<String> selectStream(Action action, StreamId stream) {
        String selection =
                ShellWord.quote("--account=" + stream.account()) + " STREAM=" + ShellText.quoteName(stream.name());
        return action.removedStreamPeer() != null || action.is(Trait.CHANGES_REPLICAS)
                ? Optional.of(selection)
                : Optional.empty();
    }

    private Stream<StreamId> findListed(Predicate<LossEntry> filter) {
        return plan.losses().stream().filter(filter).map(LossEntry::id);
    }

    private static String quoteStreams(Stream<StreamId> streams) {
        return ShellWord.quote(streams.map(stream -> ShellText.escapeName(stream.account() + "/" + stream.name()))
                .distinct()
                .collect(Collectors.joining("\n")));
    }
}
