package io.stretchc.cluster.observe.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftGroupParserTest {
    @Test
    void anArbiterThatHasOnlyVotedDoesNotDisplaceTheReportingServer() {
        JsonNode meta = JsonText.parseOrMissing("{\"cluster_size\":2}");
        JsonNode raftGroup = JsonText.parseOrMissing("""
                {"peers":{"A":{"name":"arbiter","known":false},"L":{"name":"lost","known":true}}}""");

        RaftGroupParser.addPeersFromRaftz(meta, raftGroup);

        assertThat(RaftGroupParser.parseMembers(meta, new ServerName("survivor"), 2))
                .map(Member::label)
                .containsExactly("lost", "survivor");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            has committed an entry | "traffic_account":"SYS","leader_since":"2026-01-01T00:00:00Z", | true
            has only been elected  | "traffic_account":"SYS",                                       | false
            is too old to tell     | ''                                                             | true
            """)
    void aFollowerIsCurrentOnlyOnceItsLeaderHasCommitted(String leaderState, String fields, boolean isCurrent) {
        JsonNode group = JsonText.parseOrMissing("""
                {%s"leader":"leader","replicas":[{"name":"follower","current":true,"active":1000}]}""".formatted(fields));

        assertThat(RaftGroupParser.parseMembers(group, new ServerName("leader"), 2))
                .as(leaderState)
                .extracting(Member::label, Member::keepsUp)
                .containsExactly(tuple("follower", isCurrent), tuple("leader", true));
    }
}
