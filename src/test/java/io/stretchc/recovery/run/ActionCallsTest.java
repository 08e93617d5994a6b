package io.stretchc.recovery.run;

import static io.stretchc.recovery.steps.Trait.WAITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.status.World;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.codec.Samples;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Action.Evidence;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamId;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of step makes a call, unless it only waits or is known to be done by other evidence. */
class ActionCallsTest {
    private static final String NAME = "us_1";

    private static List<Action> actions() {
        return Samples.of(Action.class);
    }

    @ParameterizedTest
    @MethodSource("actions")
    void isMadeUnlessThereIsNothingToCall(Action action) {
        boolean nothing =
                action.is(WAITS) || action.evidence() == Evidence.WORD || action.evidence() == Evidence.INVARIANTS;

        Optional<Call> call = action.accept(requests());

        assertThat(call.isEmpty()).isEqualTo(nothing);
    }

    /** While its stream moves, it has a second, empty member, and no leader. It holds up the stream (2.10.27). */
    @Test
    void aConsumerIsCreatedAnewWhenItsOnlyPositionIsGoneForGood() {
        World world = World.healthy().killed("us_2");
        world.stream("foo").consumerMembers = List.of("us_2", "emea_3");
        world.stream("foo").consumerReplicas = 1;
        var wait = new AwaitStream(new StreamId("APP", "foo"), 3, 0);
        Set<ServerName> lost = Set.of(new ServerName("us_2"));

        assertThat(requests(world, List.of(), lost).awaitStream(wait))
                .get()
                .extracting(Call::detail)
                .isEqualTo("recreate the consumer `dur` of foo");
        assertThat(requests(world, List.of(), Set.of()).awaitStream(wait)).isEmpty();

        world.stream("foo").consumerReplicas = 3;
        assertThat(requests(world, List.of(), lost).awaitStream(wait)).isEmpty();
    }

    private static ActionCalls requests() {
        World world = World.healthy();
        var stream = new World.Stream("emea_1", "us_1", "us_2");
        stream.account = NAME;
        world.with(NAME, stream);
        StreamSpec some = World.TOPOLOGY.source().streams().get(0);
        var declared = new StreamSpec(
                new StreamName(NAME), new AccountName(NAME), some.replicas(), some.placement(), some.config());
        return requests(world, List.of(declared), Set.of());
    }

    private static ActionCalls requests(World world, List<StreamSpec> declared, Set<ServerName> givenUp) {
        return new ActionCalls(
                none(Cluster.class),
                none(Driver.class),
                new ServerVersion(2, 12, 15),
                declared,
                Map.of(),
                givenUp,
                world.look(),
                () -> {},
                new ConsumerRepairs(none(Cluster.class), none(Recorder.class), none(Clock.class), new Progress()));
    }

    /** Calls are only described here, and not made. */
    private static <T> T none(Class<T> port) {
        return port.cast(
                Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, (proxy, method, arguments) -> {
                    throw new IllegalStateException(method.getName());
                }));
    }
}
