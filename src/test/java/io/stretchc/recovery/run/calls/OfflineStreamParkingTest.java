package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.StreamId;
import org.junit.jupiter.api.Test;

class OfflineStreamParkingTest {
    private static final ServerName PEER = new ServerName("east_2");

    private static final String LIST = """
            {"total": 1, "limit": 256, "missing": ["foo"], "streams": [{
              "config": {"name": "foo", "subjects": ["foo.>"], "deny_purge": true},
              "cluster": {"replicas": [{"name": "east_2"}, {"name": "east_3"}]}}]}""";

    private static Call.Reply park(ScriptedAccount account) throws QueryFault {
        return new OfflineStreamParking(
                        new JetStreamApi(account), ClusterFixture.healthy().snapshot(), new ServerVersion(2, 15, 4))
                .createCall(new ParkStream(new StreamId("APP", "foo")))
                .make();
    }

    @Test
    void onePeerCountsAsOnlineOnlyDuringTheUpdate() throws QueryFault {
        var account = new ScriptedAccount(LIST);

        assertThat(park(account).mayHaveSucceeded()).isTrue();

        assertThat(account.requests.stream().map(request -> request.split(" ", 2)[0]))
                .containsExactly(
                        "$JS.API.STREAM.LIST",
                        "$SYS.SERVER." + PEER.peerId() + ".STATSZ",
                        "$JS.API.STREAM.UPDATE.foo",
                        "$SYS.SERVER." + PEER.peerId() + ".SHUTDOWN");
        assertThat(account.requests.get(2))
                .contains("_stretchc.parked.foo", "deny_purge")
                .doesNotContain("foo.>");
    }

    @Test
    void anUpdateThatOvertakesTheAnnouncementIsRepeated() throws QueryFault {
        String offline = "{\"error\":{\"code\":500,\"err_code\":10118,\"description\":\"stream is offline\"}}";

        Call.Reply reply = park(new ScriptedAccount(LIST, "{}", offline));

        assertThat(reply.mayHaveSucceeded()).isFalse();
        assertThat(reply.isRetryable()).isTrue();
    }
}
