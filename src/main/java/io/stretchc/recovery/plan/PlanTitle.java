package io.stretchc.recovery.plan;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the headline of a plan from its scenario and its steps. */
final class PlanTitle {
    private static final int MAX_LISTED_CHANGES = 3;

    private final List<Action> actions;
    private final Map<StreamId, Long> scalings;
    private final List<String> changes = new ArrayList<>();

    private PlanTitle(Plan plan) {
        actions = plan.steps().stream().map(Step::action).toList();
        scalings = actions.stream()
                .filter(PlanTitle::isScaling)
                .flatMap(action -> Stream.ofNullable(action.stream()))
                .collect(Collectors.groupingBy(stream -> stream, Collectors.counting()));
    }

    static String of(Plan plan) {
        if (plan.isEmpty()) {
            return "No changes";
        }
        if (plan.steps().stream().allMatch(step -> step.action().prunedStore().isPresent())) {
            return "Delete store backups and old stores";
        }
        Scenario scenario = plan.scenario();
        if (plan.hasIntermediateConfiguration()) {
            return new PlanTitle(plan).listChanges().orElse("Configure the servers") + " "
                    + plan.topology().describeIntermediate();
        }
        if (scenario.changesTopology()) {
            return new PlanTitle(plan).listChanges().orElseGet(scenario::title);
        }
        if (scenario instanceof Scenario.Upgrade upgrade && rollsBack(plan)) {
            return "Rollback to nats-server " + upgrade.to();
        }
        SiteName scope = scenario.site();
        return scope != null && namesServer(plan, scope) ? scenario.titleFor("server " + scope) : scenario.title();
    }

    private static boolean rollsBack(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.action().installsOlderVersion());
    }

    /** A scenario stores a single server like a site, so only the steps show which of the two it is. */
    private static boolean namesServer(Plan plan, SiteName scope) {
        var server = new ServerName(scope.text());
        return plan.steps().stream()
                .anyMatch(step -> server.equals(step.action().server())
                        || step.after().stream()
                                .anyMatch(condition ->
                                        condition.unreachableServers().contains(server)));
    }

    /** Lists the kinds of changes; empty if there are none, or too many for a headline. */
    private Optional<String> listChanges() {
        addServers("add", Action::startedServer);
        addServers("remove", PlanTitle::removedServer);
        addServers("refill", action -> action.restartsEmpty() ? action.server() : null);
        addServers(
                "restart",
                action -> action.rebootedServers().isEmpty() && !action.restartsEmpty()
                        ? action.restartedServer()
                        : null);
        add(
                "reboot",
                "host",
                actions.stream()
                        .flatMap(action -> action.rebootedServers().stream())
                        .map(ServerLocation::host));
        addServers("reload", PlanTitle::reloadedServer);
        addStreams("create", action -> action.is(Trait.CREATES_STREAM) && action.backup() == null);
        addStreams("restore", action -> action.backup() != null);
        addStreams("update", this::updatesStream);
        addStreams("delete", action -> action.is(Trait.DELETES_STREAM));
        addConsumers();
        if (changes.isEmpty() || changes.size() > MAX_LISTED_CHANGES) {
            return Optional.empty();
        }
        String title = String.join(", ", changes);
        return Optional.of(Character.toUpperCase(title.charAt(0)) + title.substring(1));
    }

    private static @Nullable ServerName removedServer(Action action) {
        return action.removedMetaPeer() != null ? action.server() : action.stoppedServer();
    }

    private static @Nullable ServerName reloadedServer(Action action) {
        return action.is(Trait.CONFIGURES_SERVER) && action.restartedServer() == null ? action.server() : null;
    }

    /** A stream that is scaled more than once only gets temporary replicas, as during a rolling restart. */
    private boolean updatesStream(Action action) {
        if (isScaling(action)) {
            return scalings.getOrDefault(action.stream(), 0L) == 1;
        }
        return !action.settingChanges().isEmpty() || action.destinationTags().isPresent();
    }

    private static boolean isScaling(Action action) {
        return action.is(Trait.CHANGES_REPLICAS) && action.configuredReplicas().isPresent();
    }

    private void addServers(String verb, Function<Action, @Nullable ServerName> affectedServer) {
        add(verb, "server", actions.stream().flatMap(action -> Stream.ofNullable(affectedServer.apply(action))));
    }

    private void addStreams(String verb, Predicate<Action> filter) {
        add(verb, "stream", actions.stream().filter(filter).flatMap(action -> Stream.ofNullable(action.stream())));
    }

    private void addConsumers() {
        actions.stream()
                .flatMap(action -> action.consumerAction().stream())
                .collect(Collectors.groupingBy(ConsumerAction::verb, LinkedHashMap::new, Collectors.toList()))
                .forEach((verb, group) ->
                        add(verb, "consumer", group.stream().map(action -> action.stream() + "/" + action.consumer())));
    }

    /** Names a single subject, and counts several. */
    private void add(String verb, String noun, Stream<?> subjects) {
        List<?> distinct = subjects.distinct().toList();
        if (distinct.size() == 1) {
            changes.add(verb + " " + noun + " " + distinct.get(0));
        } else if (!distinct.isEmpty()) {
            changes.add(verb + " " + Messages.formatCount(distinct.size(), noun));
        }
    }
}
