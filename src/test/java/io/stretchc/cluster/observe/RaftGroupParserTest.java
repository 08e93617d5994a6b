package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.Member;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import org.junit.jupiter.api.Test;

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
}
