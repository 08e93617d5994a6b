package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.compiler.files.FileChange;
import io.stretchc.compiler.files.OutputDirectory;
import io.stretchc.compiler.files.OutputException;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade of stretchc that rewords comments must not fail a check, reload a server or invalidate a plan. */
class RewordedCommentsTest {
    private static final String EARLIER_HEADER = "# Made by stretchc from the topology. Change that, not this file.\n";

    private final ConfigCompiler current = new ConfigCompiler(Topologies.templates());

    /** Writes the earlier header, and no comments for standby servers. */
    private final ConfigCompiler earlier = new ConfigCompiler(new Templates(name -> Topologies.templates()
            .texts()
            .apply(name)
            .replaceAll("(?m)^# (?!Made by ).*\n", "")
            .replaceAll("(?m)^# Made by .*\n", EARLIER_HEADER)));

    @ParameterizedTest
    @ValueSource(strings = {"stretch", "leaf", "production"})
    void anEarlierOutputDirectoryDiffersInNoSetting(String example, @TempDir Path root)
            throws IOException, OutputException {
        ResolvedTopology topology = Topologies.resolve(read(example));
        var directory = new OutputDirectory(root, example + ".yaml");
        directory.apply(directory.findChanges(byPath(earlier.compile(topology))));

        List<FileChange> changes = directory.findChanges(byPath(current.compile(topology)));

        assertThat(changes).isNotEmpty().noneMatch(FileChange::affectsSettings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stretch", "leaf", "production"})
    void serversThatRunEarlierFilesReportTheExpectedDigest(String example) throws IOException {
        ClusterModel cluster = Topologies.resolve(read(example)).backbone();

        assertThat(digests(earlier, cluster)).isNotEmpty().isEqualTo(digests(current, cluster));
    }

    @ParameterizedTest
    @ValueSource(strings = {"stretch", "leaf", "production"})
    void commentsDoNotChangeTheTopologyHashThatPlansRecord(String example) throws IOException {
        String text = read(example);
        String withoutComments = text.replaceAll("(?m)^ *#.*\n", "");

        assertThat(Topologies.source(withoutComments).hash())
                .isEqualTo(Topologies.source(text).hash());
    }

    private static List<String> digests(ConfigCompiler compiler, ClusterModel cluster) {
        String accounts = compiler.accounts(cluster).text();
        return compiler.servers(cluster, server -> true).stream()
                .map(file -> ConfigDigest.of(file.text(), accounts, variable -> "value")
                        .orElseThrow())
                .toList();
    }

    private static SortedMap<String, String> byPath(List<ConfigFile> files) {
        var texts = new TreeMap<String, String>();
        files.forEach(file -> texts.put(file.path(), file.text()));
        return texts;
    }

    private static String read(String example) throws IOException {
        return Files.readString(Path.of("topologies", example + ".yaml"));
    }
}
