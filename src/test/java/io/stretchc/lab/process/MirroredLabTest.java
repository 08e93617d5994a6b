package io.stretchc.lab.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.Topologies;
import io.stretchc.binary.Origin;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirroredLabTest {
    private static final Path DIRECTORY = Path.of("/lab");
    private static final SiteName EAST = new SiteName("east");
    private static final SiteName WEST = new SiteName("west");

    private final String text;
    private final LabSpec.Compiled lab;

    MirroredLabTest() throws Exception {
        text = Files.readString(Path.of("topologies/mirrored.yaml"));
        lab = spec(text).compile(DIRECTORY, "secret", "k", null, null);
    }

    private static LabSpec spec(String topology) {
        return new LabSpec(
                new LabName("l"),
                Path.of("t.yaml"),
                Topologies.resolve(topology),
                20_000,
                false,
                null,
                server -> new ServerBinary(Path.of("/"), new ServerVersion(2, 15, 4), Origin.PATH),
                new ConfigCompiler(Topologies.templates())::compile,
                new LabSpec.Secrets("secret", new LabSpec.UserKey("s", "k")));
    }

    private String configurationOf(String server) {
        return lab.files().stream()
                .filter(file -> file.path().endsWith("/" + server + ".conf"))
                .findFirst()
                .orElseThrow()
                .text();
    }

    private static List<LocalServer> serversIn(LabState state, SiteName site) {
        return state.findSite(site).orElseThrow().servers();
    }

    @Test
    void theLinkUsesThePortsAndThePasswordOfTheLabWhichNoFileHas() {
        assertThat(lab.state().substitutePassword(configurationOf("west_1")))
                .contains("urls: [\"nats-leaf://link-APP:secret@127.0.0.1:20002\", ");
        assertThat(lab.files())
                .noneMatch(
                        file -> file.text().contains("secret@") || file.text().contains("LINK_PASSWORD"));
    }

    @Test
    void theStateKeepsTheSitesAndTheLink(@TempDir Path directory) throws Exception {
        var file = new StateFile(directory.resolve("lab.json"));
        file.write(lab.state());

        assertThat(file.read()).hasValue(lab.state());
        assertThat(lab.state().mirroredSites()).containsExactly(EAST, WEST);
    }

    @Test
    void aChangeOfOneSiteLeavesTheOtherAsItIs() throws Exception {
        LabSpec grown = spec(text.replace(
                        "      - { name: east_3,",
                        "      - { name: east_4, ports: { client: 4304, cluster: 6304, leaf: 7304 } }\n      - { name: east_3,")
                .replace(
                        "      - { name: west_3,",
                        "      - { name: west_4, ports: { client: 4314, cluster: 6314 } }\n      - { name: west_3,"));

        LabSpec.Compiled change = grown.compileChange(DIRECTORY, lab.state())
                .limitTo(grown.topology().backbone(), lab.state());

        assertThat(serversIn(change.state(), EAST)).hasSize(4).containsAll(serversIn(lab.state(), EAST));
        assertThat(serversIn(change.state(), WEST)).isEqualTo(serversIn(lab.state(), WEST));
        assertThat(change.state().linkVariables()).isEqualTo(lab.state().linkVariables());
        assertThat(change.files()).isNotEmpty().allMatch(file -> file.path().startsWith("SHOP/east/"));
    }

    @Test
    void aPartitionDisablesTheLinkUntilItIsHealed() {
        var partitioned = new LoopbackLink(lab.state().withPartitions(List.of(List.of("east_1", "west_1"))));

        String disabled = partitioned.adapt(configurationOf("west_1"));

        assertThat(disabled).containsOnlyOnce("disabled: true").isEqualTo(partitioned.adapt(disabled));
        assertThat(new LoopbackLink(lab.state()).adapt(disabled)).isEqualTo(configurationOf("west_1"));
        assertThat(partitioned.adapt(configurationOf("east_1"))).isEqualTo(configurationOf("east_1"));
    }

    @Test
    void onlyWholeSitesCanBePartitionedWithoutNamespaces() throws Exception {
        var link = new LoopbackLink(lab.state());
        List<LocalServer> east = serversIn(lab.state(), EAST);
        List<LocalServer> west = serversIn(lab.state(), WEST);

        link.checkAreSites(west, east);

        assertThatThrownBy(() -> link.checkAreSites(east.subList(0, 1), west)).isInstanceOf(LocalServerException.class);
    }
}
