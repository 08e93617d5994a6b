package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs drills of {@code stretch.yaml}. Their files are in {@code out} below the home directory. */
record DrillRunner(Path home, int firstPort) {
    /** Runs a drill on the ports of this runner and under a light load, and returns its report. */
    JsonNode run(String scenario, String version, String... more) throws Exception {
        var arguments = new ArrayList<>(List.of("--ports", Integer.toString(firstPort), "--rate", "50"));
        arguments.addAll(List.of(more));
        return runWithOptions(scenario, version, arguments);
    }

    /** Runs a drill with exactly these options, requires its success, and returns its report. */
    JsonNode runWithOptions(String scenario, String version, List<String> more) throws Exception {
        var options = new ArrayList<>(List.of("--scenario", scenario, "--server-version", version, "--format", "json"));
        options.addAll(more);
        CommandRun drill = runUnchecked(options);
        assertThat(drill.code()).as(drill.err() + drill.out()).isZero();
        assertThat(drill.err()).as("internal commands, without --verbose").doesNotContain("$ stretchc");
        assertThat(Files.readString(home.resolve("out/junit.xml"), StandardCharsets.UTF_8))
                .doesNotContain("<failure");
        assertThat(drill.err()).doesNotContain("deletions and overwrites are not checked");
        return drill.json();
    }

    /** Runs a drill that may fail. */
    CommandRun runUnchecked(List<String> options) throws Exception {
        Map<String, String> environment = new TreeMap<>(System.getenv());
        environment.put("STRETCHC_STATE", home.toString());
        var arguments = new ArrayList<>(List.of(
                "drill", "topologies/stretch.yaml", "--out", home.resolve("out").toString()));
        arguments.addAll(options);
        return CommandRun.run(environment, arguments.toArray(String[]::new));
    }
}
