package io.stretchc.recovery.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.context.Lists;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A repair scales a consumer down, and nats-server keeps an empty replica. */
class PositionCheckTest {
    private static final long ACK_FLOOR = 7;

    /** The consumer lacks a replica until it is scaled, which takes its position. */
    private static final class Rewind {
        final SimulatedRun run;
        final List<String> resets = new ArrayList<>();
        String deliverPolicy = "all";
        long floorAfterScaling;
        boolean isRecreated;
        Duration timeToCatchUp = Duration.ofDays(1);
        private @Nullable Instant scaledAt;

        Rewind(String version) throws Exception {
            run = SimulatedRun.of("recover", version);
            run.runUntil("move-APP-foo");
            run.cluster().snapshotFilter = snapshot -> StuckClusters.withFoo(snapshot, this::addConsumer);
            run.cluster().intercept = this::respond;
        }

        private Optional<String> respond(String subject, String payload) {
            if (subject.equals("$JS.API.CONSUMER.RESET.foo.billing")) {
                resets.add(payload);
            } else if (subject.equals("$JS.API.CONSUMER.DURABLE.CREATE.foo.billing") && scaledAt == null) {
                scaledAt = run.cluster().now();
            }
            return Optional.of("{}").filter(reply -> subject.endsWith(".foo.billing"));
        }

        private StreamState addConsumer(StreamState stream) {
            ServerName leader = stream.live().leader();
            if (leader == null) {
                return stream;
            }
            boolean isBack =
                    scaledAt == null || !resets.isEmpty() || run.cluster().now().isAfter(scaledAt.plus(timeToCatchUp));
            long floor = isBack ? ACK_FLOOR : floorAfterScaling;
            long deliveries = isBack ? ACK_FLOOR : 0;
            List<Member> peers = stream.members().stream()
                    .filter(peer -> peer.keepsUp() && !peer.is(leader))
                    .limit(scaledAt == null ? 0 : 1)
                    .toList();
            var consumer = new ConsumerState(
                    "billing",
                    /* durable= */ true,
                    2,
                    "{\"durable_name\":\"billing\",\"num_replicas\":2,\"deliver_policy\":\"" + deliverPolicy + "\"}",
                    Lists.concat(List.of(StuckClusters.currentPeer(leader.text())), peers),
                    new ConsumerState.Live(leader, floor, deliveries, floor, deliveries, 0, 0));
            Instant created = isRecreated && scaledAt != null ? Instant.MAX : Instant.EPOCH;
            return stream.with(stream.members(), List.of(consumer.createdAt(created)), stream.live());
        }

        List<String> findViolations() throws Exception {
            run.runToEnd();
            assertThat(scaledAt).isNotNull();
            return Progress.of(run.cluster().journal).finished().orElseThrow().broken();
        }
    }

    static SimulatedRun runWithRewind(String version) throws Exception {
        return new Rewind(version).run;
    }

    @Test
    void aResetRestoresTheAckFloor() throws Exception {
        var rewind = new Rewind("2.14.10");

        assertThat(rewind.findViolations()).isEmpty();
        assertThat(rewind.resets).containsExactly("{\"seq\":8}");
        assertThat(Progress.of(rewind.run.cluster().journal).streamsWithPositions())
                .isEmpty();
    }

    @Test
    void withoutAResetTheVerificationFails() throws Exception {
        var rewind = new Rewind("2.10.27");
        rewind.floorAfterScaling = 2;

        assertThat(rewind.findViolations())
                .singleElement(STRING)
                .contains("`billing`", "from 7 to 2", "nats consumer rm", "\"opt_start_seq\":8");
        assertThat(rewind.resets).isEmpty();
    }

    @Test
    void aConsumerThatHasRepeatedItsMessagesStillFailsTheVerification() throws Exception {
        var rewind = new Rewind("2.10.27");
        rewind.timeToCatchUp = Duration.ofSeconds(15);

        assertThat(rewind.findViolations())
                .singleElement(STRING)
                .contains("from 7 to 0")
                .doesNotContain("nats consumer rm");
    }

    @Test
    void aConsumerThatStartsAnewAtTheEndOfItsStreamHasLostItsPosition() throws Exception {
        var rewind = new Rewind("2.14.10");
        rewind.deliverPolicy = "new";
        rewind.floorAfterScaling = 9;

        assertThat(rewind.findViolations()).singleElement(STRING).contains("from 7 to 9");
        assertThat(rewind.resets).isEmpty();
    }

    @Test
    void aConsumerThatItsApplicationHasRecreatedIsNoLoss() throws Exception {
        var rewind = new Rewind("2.14.10");
        rewind.isRecreated = true;

        assertThat(rewind.findViolations()).isEmpty();
        assertThat(rewind.resets).isEmpty();
    }
}
