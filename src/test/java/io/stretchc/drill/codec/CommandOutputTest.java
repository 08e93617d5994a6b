package io.stretchc.drill.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.snapshot.MessageFlow;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.cluster.status.checks.CheckContext;
import io.stretchc.cluster.status.checks.ConfigComparison;
import io.stretchc.cluster.status.checks.HealthChecks;
import io.stretchc.drill.report.AuditOutput;
import io.stretchc.lab.ledger.AuditReport;
import io.stretchc.lab.ledger.Divergence;
import io.stretchc.render.status.VerifyView;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommandOutputTest {
    @Test
    void auditOutputIsParsedAndOtherTextIsNot() {
        AuditOutput audit = CommandOutput.read(AuditOutput.class, """
                {"verdict": "broken", "lost": 4, "streams": [{"name": "A",
                  "lost": {"messages": 4, "prefix": {"messages": 4, "intervals": ["w1:1-3", "w2:7"]},
                    "middle": {"messages": 0, "intervals": []}, "postfix": {"messages": 0, "intervals": []},
                    "held_by": {"us_1": 3}, "rpo_seconds": 1.5},
                  "duplicated": {"messages": 1, "intervals": ["w1:9"]}, "unexpected": {"messages": 0, "intervals": []},
                  "diverged": [{"server": "us_1", "first_sequence": 1, "leader_has": "w1:4", "server_has": "w1:1",
                    "sequences": 6}],
                  "ack_floors_back": [{"consumer": "C", "lasting": true}, {"consumer": "D", "lasting": false}]}]}
                """).orElseThrow();

        var none = new AuditOutput.Messages(0, List.of());
        assertThat(audit)
                .isEqualTo(new AuditOutput(
                        AuditReport.Verdict.VIOLATED,
                        List.of(new AuditOutput.Stream(
                                "A",
                                new AuditOutput.Lost(
                                        4, new AuditOutput.Messages(4, List.of("w1:1-3", "w2:7")), none, none, 1.5),
                                new AuditOutput.Messages(1, List.of("w1:9")),
                                none,
                                List.of(new Divergence("us_1", 1, "w1:4", "w1:1", 6)),
                                List.of(new AuditOutput.Floor(true), new AuditOutput.Floor(false))))));
        assertThat(CommandOutput.read(AuditOutput.class, "stretchc: no")).isEmpty();
        assertThat(CommandOutput.read(AuditOutput.class, "{}")).isEmpty();
    }

    @Test
    void statusOutputYieldsPlanCommandsAndMissingStandInsByKind() {
        CommandOutput.Status status =
                CommandOutput.read(CommandOutput.Status.class, """
            {"state": "degraded", "headline": "h", "next": [
              {"kind": "declare_stand_ins", "text": "t", "command": null, "servers": ["us_1", "us_2"]},
              {"kind": "plan_lost", "text": "t", "command": "stretchc plan --lost us t.yaml", "servers": []},
              {"kind": "check_again", "text": "t", "command": "stretchc status t.yaml", "servers": []}]}
            """).orElseThrow();

        assertThat(status.isHealthy()).isFalse();
        assertThat(status.serversWithoutStandIn()).containsExactly("us_1", "us_2");
        assertThat(status.planCommands()).containsExactly("stretchc plan --lost us t.yaml");
    }

    @Test
    void violationsOfIgnoredStreamsAreLeftOutOfTheOutputOfVerify() {
        String output = verify(ClusterFixture.healthy().killed("us_1"));

        assertThat(CommandOutput.readViolations(output).orElseThrow()).containsOnlyKeys("IV103", "IV106", "IV203");
        assertThat(CommandOutput.readViolationsExcept(output, "foo"::equals).orElseThrow())
                .containsOnlyKeys("IV103", "IV106");
    }

    @Test
    void violationsOfOtherStreamsAreKept() {
        String output = verify(ClusterFixture.healthy()
                .with("job", new ClusterFixture.Stream("emea_2", "emea_3", "us_3"))
                .killed("us_1", "us_3"));

        assertThat(CommandOutput.readViolationsExcept(output, "job"::equals)
                        .orElseThrow()
                        .get("IV203"))
                .contains("us_1")
                .doesNotContain("us_3");
    }

    @Test
    void anInvariantHoldsOnlyIfThatIsKnown() {
        assertThat(CommandOutput.holds(verify(ClusterFixture.healthy()), "IV410"))
                .isTrue();
        assertThat(CommandOutput.holds(verifyQueue(new MessageFlow(List.of(), 0L, /* lacksReply= */ false)), "IV410"))
                .isTrue();

        assertThat(CommandOutput.holds(verifyQueue(new MessageFlow(List.of(), 1L, /* lacksReply= */ false)), "IV410"))
                .isFalse();
        assertThat(CommandOutput.holds(verifyQueue(new MessageFlow(List.of(), null, /* lacksReply= */ false)), "IV410"))
                .isFalse();
        assertThat(CommandOutput.holds("stretchc: no", "IV410")).isFalse();
    }

    private static String verifyQueue(MessageFlow flow) {
        ClusterFixture cluster = ClusterFixture.healthy();
        cluster.stream("foo").retention = "workqueue";
        cluster.stream("foo").flow = flow;
        return verify(cluster);
    }

    private static String verify(ClusterFixture cluster) {
        var context =
                new CheckContext(ClusterFixture.TOPOLOGY, cluster.snapshot(), null, null, ConfigComparison.UNKNOWN);
        return VerifyView.of(ClusterFixture.TOPOLOGY, HealthChecks.evaluateInvariants(context))
                .renderJson();
    }
}
