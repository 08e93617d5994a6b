package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.journal.Entry;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.ChangedTopology;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlannedScenario;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.calls.JetStreamApi.Response;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The holder is {@code emea_1}, which has the tag {@code ha:1}. It never responds to the request for the move. */
final class SingleReplicaChangeTest {
    private static final String CANCELLED = "{}";
    private static final String NOT_MOVING = "{\"error\":{\"code\":400,\"err_code\":10129}}";

    @Test
    void anUpdateIsRepeatedAfterEachCancellationAndThenGivenUp() throws QueryFault {
        var servers = new StalledHolder(CANCELLED);

        Call.Reply reply = moveOn(servers, "ha:1").update("update", "{\"placement\":{\"cluster\":\"B\"}}");

        List<String> attempt = List.of("update {\"placement\":{\"cluster\":\"B\"}}", "cancel", "update {}");
        assertThat(servers.requests)
                .containsExactlyElementsOf(Stream.of(attempt, attempt, attempt)
                        .flatMap(List::stream)
                        .toList());
        assertThat(reply.isRefusal()).isTrue();
        assertThat(reply.text()).contains("`emea_1`", "`ha:1`");
    }

    @Test
    void theSystemAccountDoesNotMoveAStreamWhosePlacementTheCancellationHasRemoved() throws QueryFault {
        var servers = new StalledHolder(CANCELLED);

        Call.Reply reply = moveOn(servers, "other").moveReplica("move", "{}", Response::toToleratedReply);

        assertThat(servers.requests).containsExactly("move {}", "cancel");
        assertThat(reply.isRefusal()).isTrue();
        assertThat(reply.text()).contains("`other`");
    }

    @Test
    void aMoveThatHasEndedIsNotRequestedAgain() throws QueryFault {
        var servers = new StalledHolder(NOT_MOVING);

        Call.Reply reply = moveOn(servers, "ha:1").moveReplica("move", "{}", Response::toToleratedReply);

        assertThat(servers.requests).containsExactly("move {}", "cancel");
        assertThat(reply.mayHaveSucceeded()).isTrue();
    }

    @Test
    void noMoveBeginsIfOnlyTheHolderCanBeReached() throws QueryFault {
        var servers = new StalledHolder(CANCELLED);
        SingleReplicaChange move = moveOn(servers, "ha:1");
        servers.connectedId = move.holder().live().id();

        assertThat(List.of(move.update("update", "{}"), move.moveReplica("move", "{}", Response::toReply)))
                .allSatisfy(reply -> {
                    assertThat(reply.isRefusal()).isTrue();
                    assertThat(reply.text()).contains("`emea_1`", "`--server`");
                });
        assertThat(servers.requests).isEmpty();
    }

    @Test
    void aScaleUpIsUndoneEvenThroughTheHolder() throws QueryFault {
        var servers = new StalledHolder(CANCELLED);
        SingleReplicaChange growth = moveOn(servers, "ha:1");
        servers.connectedId = growth.holder().live().id();

        Call.Reply reply = growth.scaleUp("update", "two", "one");

        assertThat(servers.requests).startsWith("update two", "update one", "update one");
        assertThat(reply.mayHaveSucceeded()).isFalse();
        assertThat(reply.isRetryable()).isTrue();
    }

    /** A scale-down would keep the empty peer. */
    @Test
    void aScaleUpIsNotUndoneAfterTheHolderHasShutDown() throws QueryFault {
        var servers = new StalledHolder(CANCELLED);
        servers.monitoringReply = new ClusterQuery.Reply.NobodyThere();

        Call.Reply reply = moveOn(servers, "ha:1").scaleUp("update", "two", "one");

        assertThat(servers.requests).containsExactly("update two");
        assertThat(reply.mayHaveSucceeded()).isFalse();
    }

    @Test
    void aRunIsRefusedBeforehandOnlyIfNoEarlierStepCanHelp() throws QueryFault {
        PlannedScenario scenario = PlannedScenario.of("converge", "2.12.15");
        Plan plan = scenario.plan();
        ClusterSnapshot snapshot = ChangedTopology.cluster("2.12.15").snapshot();
        Step move = plan.steps().stream()
                .filter(step -> step.id().text().equals("move-APP-moves"))
                .findFirst()
                .orElseThrow();
        var beforeMove = Progress.of(plan.steps().stream()
                .takeWhile(step -> !step.equals(move))
                .<Entry>map(step -> new Entry.Done(Instant.EPOCH, step.id(), 0, Entry.How.CALLED))
                .toList());
        var servers = new StalledHolder(CANCELLED);
        var preflight = new MovePreflight(servers, snapshot);

        assertThat(preflight.findRefusal(plan, beforeMove, null)).isEmpty();

        servers.connectedId = SingleReplicaChange.findHolder(move.action(), snapshot, plan.version())
                .orElseThrow()
                .live()
                .id();
        assertThat(preflight.findRefusal(plan, beforeMove, null))
                .hasValueSatisfying(refusal -> assertThat(refusal).contains("moves", "`--server`"));
        assertThat(preflight.findRefusal(plan, new Progress(), null)).isEmpty();
    }

    private static SingleReplicaChange moveOn(StalledHolder servers, String placementTag) {
        return new SingleReplicaChange(
                new JetStreamApi(servers),
                new StreamId("APP", "S"),
                servers.look().server(new ServerName("emea_1")).orElseThrow(),
                List.of(placementTag),
                "group");
    }

    private static final class StalledHolder implements Cluster, ClusterQuery {
        final List<String> requests = new ArrayList<>();
        String connectedId = "other";
        Reply monitoringReply = new Reply.TimedOut();
        private final String cancellationReply;

        StalledHolder(String cancellationReply) {
            this.cancellationReply = cancellationReply;
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            if (subject.equals("$JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.S")) {
                requests.add("cancel");
                return new Reply.Answer(cancellationReply);
            }
            if (subject.startsWith("$SYS.")) {
                return monitoringReply;
            }
            requests.add(subject + " " + payload);
            return new Reply.TimedOut();
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return List.of();
        }

        @Override
        public Optional<ClusterQuery> account(String name) {
            return Optional.of(this);
        }

        @Override
        public String serverId() {
            return connectedId;
        }

        @Override
        public ClusterQuery system() {
            return this;
        }

        @Override
        public ClusterSnapshot look() {
            return ClusterFixture.healthy().snapshot();
        }

        @Override
        public void close() {}
    }
}
