package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.ClusterQuery.Reply;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Timeouts;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.Finding;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.Verdict;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.recovery.plan.Tenants;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A missing answer is unknown, one that cannot be had is not checked, and neither is the answer "no". */
final class RaftGroupProbeTest {
    private static final String GROUP = "S-R1F-foo";

    private final ClusterSnapshot snapshot = withGrownGroup("2.12.15");
    private final List<ReplicaGroup> groups = ReplicaGroup.findGrown(snapshot);

    private record Servers(Reply toRaftz, Reply toOthers, boolean haveStopped) implements ClusterQuery {
        Servers(Reply reply) {
            this(reply, reply, /* haveStopped= */ false);
        }

        RaftGroupProbe probe() {
            return new RaftGroupProbe(this, Timeouts.DEFAULT);
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            return subject.endsWith(".RAFTZ") ? toRaftz : toOthers;
        }

        @Override
        public boolean gone(String serverId) {
            return haveStopped;
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return List.of();
        }

        @Override
        public void close() {}
    }

    static Stream<Named<Servers>> missingAnswers() {
        var nobody = new Reply.NobodyThere();
        return Stream.of(
                named("a timeout", new Servers(new Reply.TimedOut())),
                named("a lost connection", new Servers(new Reply.Lost())),
                named("an error", new Servers(new Reply.Answer("{\"error\":{\"code\":500}}"))),
                named("no responders", new Servers(nobody)),
                named("a server that has just stopped", new Servers(nobody, nobody, /* haveStopped= */ true)));
    }

    @ParameterizedTest
    @MethodSource("missingAnswers")
    void aMissingAnswerIsUnknown(Servers servers) throws QueryFault {
        ClusterSnapshot probed = servers.probe().probe(snapshot);

        assertThat(checkStalePeers(probed).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(HealthChecks.findMissingReply(ClusterFixture.TOPOLOGY, probed))
                .hasValueSatisfying(reason -> assertThat(reason).contains("did not report its Raft groups"));
        assertThat(servers.probe().countPeers(groups, snapshot).gaps()).hasSize(3);
        assertThatThrownBy(() -> MetaBacklog.read(servers, snapshot.servers().get(0), Duration.ZERO))
                .isInstanceOf(QueryFault.class);
    }

    @Test
    void anEnlargedGroupWhoseSecondCheckGetsNoAnswerIsUnknown() throws QueryFault {
        var servers = new Servers(reportSize(4), new Reply.TimedOut(), /* haveStopped= */ false);

        assertThat(checkStalePeers(servers.probe().probe(snapshot)).verdict()).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void aMissingPermissionIsShownAsNotChecked() throws QueryFault {
        RaftGroupProbe probe = new Servers(new Reply.Denied()).probe();
        Finding finding = checkStalePeers(probe.probe(snapshot));

        assertThat(finding.verdict()).isEqualTo(checkStalePeers(snapshot).verdict());
        assertThat(finding.notChecked()).singleElement().asString().contains("$SYS.REQ.SERVER.*.RAFTZ");
        assertThat(probe.countPeers(groups, snapshot).groups()).isEmpty();
    }

    @Test
    void aVersionWithoutTheEndpointOwesNoAnswer() throws QueryFault {
        RaftGroupProbe probe = new Servers(new Reply.TimedOut()).probe();
        ClusterSnapshot older = withGrownGroup("2.10.25");

        assertThat(probe.probe(older).gaps()).isEqualTo(older.gaps());
        assertThat(probe.countPeers(ReplicaGroup.findGrown(older), older).gaps())
                .isEmpty();
    }

    @Test
    void aServerThatIsDownOwesNoAnswer() throws QueryFault {
        ClusterSnapshot withoutMembers = snapshot.with(
                snapshot.servers().stream()
                        .filter(server -> !groups.get(0).includes(server))
                        .toList(),
                snapshot.meta(),
                snapshot.streams());

        assertThat(new Servers(new Reply.TimedOut())
                        .probe()
                        .countPeers(groups, withoutMembers)
                        .gaps())
                .isEmpty();
    }

    @Test
    void anAnswerDecides() throws QueryFault {
        assertThat(new Servers(reportSize(2))
                        .probe()
                        .countPeers(groups, snapshot)
                        .groups())
                .hasSize(1);
        assertThat(new Servers(reportSize(3))
                        .probe()
                        .countPeers(groups, snapshot)
                        .groups())
                .isEmpty();
    }

    private static Reply reportSize(int size) {
        return new Reply.Answer("{\"data\":{\"APP\":{\"%s\":{\"size\":%s}}}}".formatted(GROUP, size));
    }

    private static ClusterSnapshot withGrownGroup(String version) {
        ClusterFixture world = Tenants.healthy(version);
        world.stream("foo").raftGroup = GROUP;
        return world.snapshot();
    }

    private static Finding checkStalePeers(ClusterSnapshot snapshot) {
        var context = new CheckContext(ClusterFixture.TOPOLOGY, snapshot, snapshot, null, ConfigComparison.UNKNOWN);
        return HealthChecks.evaluateInvariants(context).stream()
                .filter(finding -> finding.invariant() == Invariant.IV105)
                .findFirst()
                .orElseThrow();
    }
}
