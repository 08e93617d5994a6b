package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.JetStreamManagement;
import io.nats.client.api.Placement;
import io.nats.client.api.StreamConfiguration;
import io.nats.client.api.StreamInfo;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Applications create and delete streams between {@code plan} and {@code apply}. */
@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
final class SuccessorPlanIT {
    private static final int PORTS = 24_700;
    private static final int REFUSED = 4;

    @Test
    void aDrainMovesANewStreamAndSkipsADeletedOneWithOneApproval(@TempDir Path home) throws Exception {
        try (SiteLossLab lab = SiteLossLab.up(home, PORTS, "2.12.15");
                var client = TestClient.connect(LabEnv.parse(
                                lab.runOk("lab", "env", "--account", "acc1").out())
                        .options())) {
            JetStreamManagement streams = client.connection().jetStreamManagement();
            streams.addStream(streamInUs("earlier"));
            String plan = lab.plan().toString();
            lab.runOk("plan", lab.topology(), "--drain", "us", "-o", plan);
            String id = PlanFiles.readId(lab.plan());

            streams.deleteStream("earlier");
            streams.addStream(streamInUs("later"));
            client.connection().jetStream().publish("later", new byte[0]);

            assertThat(lab.run("apply", plan, "--approve", id, "--exact").code())
                    .isEqualTo(REFUSED);
            lab.runOk("apply", plan, "--approve", id);

            StreamInfo moved = streams.getStreamInfo("later");
            assertThat(moved.getClusterInfo().getLeader()).startsWith("emea_");
            assertThat(moved.getStreamState().getMsgCount()).isEqualTo(1);
            assertThat(lab.readJournal().values("successor", "text").get(0))
                    .contains("later")
                    .doesNotContain("earlier");
            lab.runOk("ok-to-stop", "us_1", "us_2", "us_3", lab.topology());
        }
    }

    private static StreamConfiguration streamInUs(String name) {
        return StreamConfiguration.builder()
                .name(name)
                .replicas(3)
                .placement(Placement.builder().tags("dc:1").build())
                .build();
    }
}
