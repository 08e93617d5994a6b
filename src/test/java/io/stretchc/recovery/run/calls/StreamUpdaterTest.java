package io.stretchc.recovery.run.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.status.ClusterFixture;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An update is built from the configuration that the server has when it is sent. */
class StreamUpdaterTest {
    private static final StreamId FOO = new StreamId("APP", "foo");
    private static final EditStream RAISE =
            EditStream.of(FOO, List.of(new StreamSettingChange("max_msgs", "10", "20")));

    private static Call.Reply edit(ScriptedAccount account, EditStream action) throws QueryFault {
        return new StreamUpdater(
                        new JetStreamApi(account), ClusterFixture.healthy().snapshot())
                .edit(action)
                .orElseThrow()
                .make();
    }

    @Test
    void anUpdateKeepsSettingsThatChangedSinceTheSnapshot() throws QueryFault {
        var account = new ScriptedAccount("{\"config\":{\"max_msgs\":10,\"description\":\"new\"}}");

        assertThat(edit(account, RAISE).mayHaveSucceeded()).isTrue();
        assertThat(account.requests)
                .last()
                .isEqualTo("$JS.API.STREAM.UPDATE.foo {\"max_msgs\":20,\"description\":\"new\"}");
    }

    @Test
    void anEditRefusesAValueThatIsNeitherTheOldNorTheNewOne() throws QueryFault {
        var account = new ScriptedAccount("{\"config\":{\"max_msgs\":50}}");

        Call.Reply reply = edit(account, RAISE);

        assertThat(reply.isRefusal()).isTrue();
        assertThat(reply.text()).contains("`max_msgs`", "`50`");
        assertThat(account.requests).noneMatch(request -> request.contains("UPDATE"));
    }

    @Test
    void nothingIsSentIfAHealthyStreamDoesNotReportItsConfiguration() throws QueryFault {
        var account = new ScriptedAccount(ScriptedAccount.ERROR);

        assertThat(edit(account, RAISE).mayHaveSucceeded()).isFalse();
        assertThat(account.requests).noneMatch(request -> request.contains("UPDATE"));
    }

    @Test
    void aStreamWithoutALeaderIsUpdatedFromWhatItsReplicasReport() throws QueryFault {
        ClusterFixture world = ClusterFixture.healthy();
        world.stream("foo").leader = null;
        world.stream("foo").more = ",\"metadata\":{\"key\":\"customer_id\"}";
        var account = new ScriptedAccount();

        new StreamUpdater(new JetStreamApi(account), world.snapshot())
                .update(FOO, "replicas 1", config -> StreamRequest.withReplicas(config, 1, true))
                .orElseThrow()
                .make();

        assertThat(account.requests)
                .singleElement()
                .asString()
                .contains("STREAM.UPDATE.foo", "\"key\":\"customer_id\"");
    }
}
