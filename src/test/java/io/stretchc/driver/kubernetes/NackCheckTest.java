package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.driver.HostException;
import io.stretchc.language.topology.KubernetesSettings.Target;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.junit.jupiter.api.Test;

class NackCheckTest {
    private static final List<Action> DELETION = List.of(new DeleteStream(new StreamId("APP", "ORDERS"), List.of()));
    private static final String STREAMS = """
            {"items": [{"kind": "Stream", "spec": {"name": "ORDERS"}}]}""";
    private static final String DEPLOYMENTS = """
            {"items": [{"metadata": {"name": "nack", "namespace": "nats"}, "spec": {"replicas": 1,
              "template": {"spec": {"containers": [{"image": "natsio/jetstream-controller"}]}}}}]}""";

    @Test
    void aControllerThatDeclaresTheStreamIsNamed() throws HostException {
        assertThat(checkWithStreams(STREAMS).findConflict(DELETION).orElseThrow())
                .contains("scale deployment nack");
    }

    @Test
    void aListThatCannotBeReadIsNotTakenForEmpty() {
        NackCheck check = checkWithStreams("A wrapper prints this.\n" + STREAMS);

        assertThatThrownBy(() -> check.findConflict(DELETION)).isInstanceOf(HostException.class);
    }

    @Test
    void anEditConflictsWithAResourceEvenIfItRecordsNoValues() {
        var edit = new StreamAction.EditStream(new StreamId("APP", "ORDERS"), List.of("max_age"), List.of());

        assertThat(NackCheck.conflictsWithResource(edit)).isTrue();
    }

    private static NackCheck checkWithStreams(String streams) {
        KubectlProcess process = (command, input, timeout) ->
                new ProcessResult(ProcessResult.Ending.EXITED, 0, respond(command, streams), "");
        return new NackCheck(new Kubectl(process, Target.CURRENT));
    }

    private static String respond(List<String> command, String streams) {
        if (command.contains("/apis")) {
            return """
                    {"groups":[{"name":"metrics.k8s.io","versions":[{"groupVersion":"metrics.k8s.io/v1beta1"}]},
                     {"name":"jetstream.nats.io","versions":[{"groupVersion":"jetstream.nats.io/v1beta2"}]}]}""";
        }
        if (command.contains("--raw")) {
            assertThat(command).contains("/apis/jetstream.nats.io/v1beta2");
            return "{\"resources\":[{\"name\":\"streams\"},{\"name\":\"streams/status\"}]}";
        }
        return command.contains("deployments") ? DEPLOYMENTS : streams;
    }
}
