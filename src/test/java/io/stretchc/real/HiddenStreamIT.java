package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A stream that was hidden for its replacement always becomes available again. */
@Tag("long")
final class HiddenStreamIT {
    private static final int PORTS = 26_000;
    private static final Pattern APPROVAL = Pattern.compile("--approve (\\w+)");

    /** nats-server keeps the last mappings of the global account in a reload, and maps the API of a domain itself. */
    @ParameterizedTest
    @CsvSource({"$G, '', $JS.API", "APP, 'domain: hub,', $JS.hub.API"})
    void aSingleReplicaLeavesTheMemory(String account, String domain, String api, @TempDir Path home) throws Exception {
        try (var cluster = new EditedCluster(
                        home,
                        "2.15.4",
                        PORTS,
                        text -> text.replace("name: APP", "name: " + account).replace("name: C,", "name: C, " + domain),
                        Map.of());
                var client = new ApiClient(cluster.connect("app", Operator.APP_PASSWORD))) {
            cluster.createStream("CACHE", "\"storage\":\"memory\"");
            client.store("CACHE", "value");
            List<JsonNode> messages = client.messages("CACHE");
            StreamReplacementIT.declare(
                    cluster, "{ name: CACHE, account: " + account + ", replicas: 1, storage: file }");
            CommandRun plan = cluster.tryPlan();
            assertThat(plan.code()).as("%s", plan).isZero();

            assertThat(cluster.tryApply("--pause-after", "stage-1").code()).isEqualTo(5);
            assertThat(cluster.request(api + ".STREAM.MSG.GET.CACHE", "{\"seq\":1}"))
                    .isEmpty();
            cluster.apply();

            assertThat(client.messages("CACHE")).isEqualTo(messages);
            assertThat(client.send(api + ".STREAM.INFO.CACHE", "")
                            .at("/config/storage")
                            .asText())
                    .isEqualTo("file");
            cluster.assertNoChanges();
        }
    }

    @Test
    void aNewPlanForALabEndsTheHiding(@TempDir Path home) throws Exception {
        String stream = "  - { name: CACHE, account: acc1, replicas: 3, placement: ha1, storage: memory }\n";
        Path topology = Files.writeString(
                home.resolve("stretch.yaml"),
                Files.readString(Path.of("topologies/stretch.yaml"))
                        .replace("server_version: 2.10.27", "server_version: 2.15.4")
                        .replace("\nstreams:\n", "\nstreams:\n" + stream));
        try (var lab = BackupLab.up(home, topology.toString(), "STRETCH", "2.15.4", PORTS + 100);
                var client = new ApiClient(lab.client())) {
            client.store("CACHE", "value");
            List<JsonNode> messages = client.messages("CACHE");
            Files.writeString(topology, Files.readString(topology).replace("storage: memory", "storage: file"));
            String plan = home.resolve("plan.yaml").toString();
            Matcher approval = APPROVAL.matcher(
                    lab.runOk("plan", lab.topology(), "-o", plan).out());
            assertThat(approval.find()).isTrue();
            CommandRun paused = lab.run("apply", plan, "--approve", approval.group(1), "--pause-after", "stage-2");
            assertThat(paused.code()).as("%s", paused).isEqualTo(5);

            String rest = home.resolve("rest.yaml").toString();
            lab.runOk("plan", lab.topology(), "-o", rest);
            lab.runOk("apply", rest, "--yes");

            assertThat(client.messages("CACHE")).isEqualTo(messages);
            assertThat(lab.runOk("plan", lab.topology(), "-o", rest).err()).contains("No changes");
        }
    }
}
