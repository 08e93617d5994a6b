package io.stretchc.change.baseline;

import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.StreamChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.diagnosis.ClusterDiagnosis;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the differences between a cluster and its topology that some plans leave as they are. */
final class UnplannedChanges {
    /** Drains and failovers change tags, and an upgrade is listed once. */
    private static final Set<String> NO_EDITS = Set.of("server_tags", "server_version");

    private final PlanInput input;
    private final List<Plan> plans;
    private final List<Action> actions;
    private final Map<StreamId, List<Action>> actionsByStream;

    UnplannedChanges(PlanInput input, List<Plan> plans) {
        this.input = input;
        this.plans = plans;
        actions = plans.stream()
                .flatMap(plan -> plan.steps().stream())
                .map(Step::action)
                .toList();
        actionsByStream = actions.stream()
                .filter(action -> action.stream() != null && !action.is(Trait.WAITS) && !action.is(Trait.MOVES_LEADER))
                .collect(Collectors.groupingBy(action -> Objects.requireNonNull(action.stream())));
    }

    /**
     * Returns a phrase for each of these differences that no step removes, and for a pending upgrade.
     *
     * @param isDisplaced whether servers are lost, down or drained, so that other placements are no edit
     */
    List<String> describe(List<ServerChange> servers, List<StreamChange> streams, boolean isDisplaced) {
        var changes = new ArrayList<String>();
        if (actions.stream().allMatch(action -> action.installs() == null)) {
            ClusterDiagnosis.findPendingUpgrade(input)
                    .ifPresent(version -> changes.add("upgrade to nats-server " + version));
        }
        servers.forEach(change -> describe(change).ifPresent(changes::add));
        streams.forEach(change -> changes.addAll(describe(change, isDisplaced)));
        return changes;
    }

    /** Returns whether the plans start servers, although none of them applies the topology. */
    boolean bringServersBack() {
        return plans.stream().noneMatch(plan -> plan.scenario().changesTopology())
                && actions.stream()
                        .filter(action -> action.is(Trait.STARTS_SERVER))
                        .flatMap(action -> Stream.ofNullable(action.role()))
                        .anyMatch(role -> !role.votesOnly());
    }

    private Optional<String> describe(ServerChange change) {
        ServerName server = change.name();
        return switch (change.effect()) {
            case NONE -> Optional.empty();
            case NEW, RENAMED -> unless(server, Trait.STARTS_SERVER, "add");
            case GONE -> unless(server, Trait.STOPS_SERVER, "remove");
            case RELOAD, RESTART, IMPOSSIBLE ->
                isEdited(change) && !has(server, Trait.STARTS_SERVER) && !has(server, Trait.STOPS_SERVER)
                        ? unless(server, Trait.CONFIGURES_SERVER, "configure")
                        : Optional.empty();
        };
    }

    private static boolean isEdited(ServerChange change) {
        return change.accountsChange()
                || change.settings().stream()
                        .anyMatch(setting -> !NO_EDITS.contains(setting.change().kind()));
    }

    private Optional<String> unless(ServerName server, Trait trait, String verb) {
        return has(server, trait) ? Optional.empty() : Optional.of(Messages.format("%s server `%s`", verb, server));
    }

    private boolean has(ServerName server, Trait trait) {
        return actions.stream().anyMatch(action -> action.is(trait) && server.equals(action.server()));
    }

    private List<String> describe(StreamChange change, boolean isDisplaced) {
        List<Action> own = actionsByStream.getOrDefault(new StreamId(change.account(), change.name()), List.of());
        String stream = Messages.format("stream `%s`", change.path());
        return switch (change.kind()) {
            case GONE -> List.of();
            case NEW -> own.isEmpty() ? List.of("create " + stream) : List.of();
            case REPLACED -> List.of("replace " + stream);
            case DELETED -> own.isEmpty() ? List.of("delete " + stream) : List.of();
            case CHANGED ->
                Stream.concat(
                                needsEdit(change, own) || (needsMove(change) && own.isEmpty() && !isDisplaced)
                                        ? Stream.of("change " + stream)
                                        : Stream.empty(),
                                describeConsumers(change, own).map(consumer -> consumer + " of " + stream))
                        .toList();
        };
    }

    private static boolean needsEdit(StreamChange change, List<Action> own) {
        return change.settings().stream().anyMatch(setting -> !setting.name().startsWith("placement"))
                && own.stream().allMatch(action -> action.settingChanges().isEmpty());
    }

    private static boolean needsMove(StreamChange change) {
        return change.replicas().before() != change.replicas().after()
                || change.settings().stream().anyMatch(setting -> setting.name().startsWith("placement"));
    }

    private static Stream<String> describeConsumers(StreamChange change, List<Action> own) {
        Set<String> planned = own.stream()
                .flatMap(action -> action.consumerAction().stream())
                .map(action -> action.consumer())
                .collect(Collectors.toSet());
        return change.consumers().stream()
                .filter(consumer -> !planned.contains(consumer.name()))
                .flatMap(consumer -> switch (consumer.kind()) {
                    case CREATE -> Stream.of("create consumer " + Messages.quote(consumer.name()));
                    case UPDATE, RECREATE -> Stream.of("change consumer " + Messages.quote(consumer.name()));
                    case DELETE -> Stream.of("delete consumer " + Messages.quote(consumer.name()));
                    case UNKNOWN -> Stream.<String>empty();
                });
    }
}
