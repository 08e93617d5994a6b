package io.stretchc.recovery.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.codec.Samples;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.MoveConsumerLeaders;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What an action changes in the simulator, it also declares through its traits and accessors. */
class ActionEffectsTest {
    private static final List<Transition> TRANSITIONS = transitions();

    /** An action with the worlds around it, before any election that follows by itself. */
    record Transition(Action action, World before, World after) {
        boolean changesServer(BiPredicate<Node, Node> change) {
            return after.nodes().values().stream().anyMatch(node -> {
                Node old = before.nodes().get(node.name());
                return old != null && old.state() != Node.State.DOWN && change.test(old, node);
            });
        }

        boolean changesOwnStream(BiPredicate<StreamGroup, StreamGroup> change) {
            StreamId id = action.stream();
            StreamGroup old = id == null ? null : before.stream(id);
            StreamGroup current = id == null ? null : after.stream(id);
            return old != null && current != null && change.test(old, current);
        }
    }

    record Rule(String name, Predicate<Transition> effect, Predicate<Action> declaration) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Rule> rules() {
        return List.of(
                trait(Trait.STARTS_SERVER, t -> !runningServers(t.before).containsAll(runningServers(t.after))),
                trait(Trait.STOPS_SERVER, t -> !runningServers(t.after).containsAll(runningServers(t.before))),
                trait(Trait.RESTARTS_SERVER, t -> t.changesServer(differIn(Node::processId))),
                trait(Trait.RETAGS_SERVER, t -> t.changesServer(differIn(Node::tags))),
                trait(Trait.NEEDS_DRIVER, t -> t.changesServer(differIn(Node::configLoadTime))),
                trait(Trait.CHANGES_MEMBERS, t -> !t.before.nodes().equals(t.after.nodes())),
                trait(
                        Trait.ADDS_VOTES,
                        t -> t.before.meta().leader() != null
                                && t.after.meta().size() > t.before.meta().size()),
                trait(
                        Trait.EXPIRES,
                        t -> t.after.meta().loweredQuorums().size()
                                > t.before.meta().loweredQuorums().size()),
                trait(Trait.CREATES_STREAM, t -> !streams(t.before).containsAll(streams(t.after))),
                trait(Trait.DELETES_STREAM, t -> !streams(t.after).containsAll(streams(t.before))),
                trait(Trait.RECREATES_STREAM, t -> t.changesOwnStream(differIn(StreamGroup::recreated))),
                trait(Trait.CONFIGURES_STREAM, t -> t.changesOwnStream(differIn(StreamGroup::tags))),
                new Rule(
                        "configuredReplicas",
                        t -> t.changesOwnStream(differIn(StreamGroup::replicas)),
                        action -> action.configuredReplicas().isPresent() && action.is(Trait.CONFIGURES_STREAM)),
                new Rule(
                        "PREVENTS_REJOIN",
                        t -> t.changesOwnStream((old, current) -> !current.peers()
                                .keySet()
                                .containsAll(old.peers().keySet())),
                        action -> action.is(Trait.PREVENTS_REJOIN) || action.awaitsReplication()),
                new Rule(
                        "removedMetaPeer",
                        t -> !t.after.meta().peers().containsAll(t.before.meta().peers()),
                        action -> action.removedMetaPeer() != null),
                new Rule(
                        "installs",
                        t -> t.changesServer(differIn(Node::version)),
                        action -> action.installs() != null));
    }

    @ParameterizedTest
    @MethodSource("rules")
    void actionWithAnEffectDeclaresIt(Rule rule) {
        assertThat(TRANSITIONS.stream()
                        .filter(rule.effect())
                        .map(Transition::action)
                        .distinct())
                .as("the actions that need %s", rule)
                .isNotEmpty()
                .allMatch(rule.declaration());
    }

    @Test
    void everyKindOfActionIsSimulatedHere() {
        Set<Class<?>> simulated =
                TRANSITIONS.stream().map(t -> t.action().getClass()).collect(Collectors.toSet());

        assertThat(Samples.of(Action.class).stream().map(Action::getClass).distinct())
                .filteredOn(kind -> !simulated.contains(kind))
                .as("kinds that need a plan in PlannedScenario, or an example in this test")
                .isEmpty();
    }

    private static Rule trait(Trait trait, Predicate<Transition> effect) {
        return new Rule(trait.name(), effect, action -> action.is(trait));
    }

    private static <T> BiPredicate<T, T> differIn(Function<T, ?> property) {
        return (old, current) -> !Objects.equals(property.apply(old), property.apply(current));
    }

    private static Set<StreamId> streams(World world) {
        return world.streams().keySet();
    }

    private static List<String> runningServers(World world) {
        return world.nodes().values().stream()
                .filter(node -> node.state() != Node.State.DOWN)
                .map(node -> node.name().text())
                .toList();
    }

    private static List<Transition> transitions() {
        var transitions = new ArrayList<Transition>();
        for (String version : List.of("2.10.27", "2.15.3")) {
            for (String word : PlannedScenario.WORDS) {
                if (!(word.equals("upgrade") && version.equals("2.15.3"))) {
                    PlannedScenario scenario = PlannedScenario.of(word, version);
                    World world = scenario.start();
                    for (Step step : scenario.plan().steps()) {
                        transitionOf(step.action(), world).forEach(transitions::add);
                        world = ActionEffects.apply(step.action(), world).world();
                    }
                }
            }
        }
        World healthy = PlannedScenario.of("evacuate", "2.15.3").start();
        examples(healthy).flatMap(action -> transitionOf(action, healthy)).forEach(transitions::add);
        return transitions;
    }

    /** Returns actions for a healthy cluster, for the kinds that no planned scenario has. */
    private static Stream<Action> examples(World world) {
        StreamId stream = world.streams().firstKey();
        var absent = List.of(new ServerLocation(new ServerName("absent"), Role.SERVER, "host"));
        return Stream.of(
                new PrepareServers(absent, world.version(), /* isFirstDeployment= */ false),
                new HostAction.PruneStore(new KeptStore(absent.get(0), "set-aside.1", "/store/set-aside.1", 1, 1)),
                new FenceServers(absent, FenceServers.Cause.RETURNED),
                new ConsumerAction.CreateConsumer(stream, "worker", List.of()),
                new ConsumerAction.EditConsumer(stream, "worker", List.of()),
                new ConsumerAction.RecreateConsumer(stream, "worker", List.of(), "{}"),
                new ConsumerAction.DeleteConsumer(stream, "worker"),
                new ConsumerAction.ResetConsumer(stream, "worker", 7),
                new MoveConsumerLeaders(stream, List.copyOf(world.reachableServers())),
                new ParkStream(stream),
                new ClusterAction.AwaitMetaSnapshot(List.copyOf(world.reachableServers())),
                new DeleteStream(stream, List.of()));
    }

    /** An action that is refused or has nothing to do shows no effect, unless it only waits. */
    private static Stream<Transition> transitionOf(Action action, World world) {
        Outcome outcome = action.accept(new ActionEffects(world));
        return outcome instanceof Outcome.Done || (outcome.isSuccess() && action.is(Trait.WAITS))
                ? Stream.of(new Transition(action, world, outcome.world()))
                : Stream.empty();
    }
}
