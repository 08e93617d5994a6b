package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.real.Pipeline.Run;
import io.stretchc.real.Pipeline.Trigger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The jobs that need the hosts run on one runner. In place of stretchc, a script lists the keys that it could use. */
@DisabledOnOs(OS.WINDOWS)
final class PipelineAccessIT {
    private static final String KNOWN_HOST = "h1 ssh-ed25519 AAAA";

    @TempDir
    private Path home = Path.of("");

    @Test
    void gitHubJobsHaveTheKeyAndLeaveNone() throws Exception {
        assertJobsHaveTheKeyAndLeaveNone(new GitHubPipeline(home, new GitRepository(home)));
    }

    @Test
    void gitLabJobsHaveTheKeyAndLeaveNone() throws Exception {
        assertJobsHaveTheKeyAndLeaveNone(new GitLabPipeline(home, new GitRepository(home)));
    }

    private void assertJobsHaveTheKeyAndLeaveNone(Pipeline pipeline) throws Exception {
        var administrator = new JobShell(home.resolve("administrator"));
        String key = administrator.require("ssh-keygen -q -t ed25519 -N '' -C deploy-key -f key && cat key");
        pipeline.secrets.putAll(Map.of("SSH_KEY", key.strip(), "SSH_KNOWN_HOSTS", KNOWN_HOST));
        pipeline.runnerVariables.put("PATH", installKeyLister() + ":" + System.getenv("PATH"));
        pipeline.repository.write(Pipeline.TOPOLOGY, "format: 1\n");
        pipeline.repository.commit();
        var push = new Run(Trigger.PUSH, pipeline.repository.push("main"), Map.of());
        var schedule = new Run(Trigger.SCHEDULE, push.push(), Map.of());

        assertHasTheKey(pipeline.job("plan", push));
        push.outputs().put("needs.plan.outputs.changes", "true");
        assertHasTheKey(pipeline.job("apply", push));
        assertHasTheKey(pipeline.job("apply", push));
        assertHasTheKey(pipeline.job("drift", schedule));

        try (Stream<Path> files = Files.list(pipeline.sshDirectory())) {
            assertThat(files).singleElement(InstanceOfAssertFactories.PATH).hasContent(KNOWN_HOST);
        }
    }

    private Path installKeyLister() throws IOException {
        Path directory = Files.createDirectory(home.resolve("programs"));
        Path program = Files.writeString(directory.resolve("stretchc"), """
                #!/bin/sh
                ssh-add -l >&2
                touch plan.yaml
                echo '{"id": "1", "scenario": {"kind": "restart"}}'
                """);
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return directory;
    }

    private static void assertHasTheKey(JobShell.Result result) {
        assertThat(result.code()).as(result.log()).isZero();
        assertThat(result.log()).contains("deploy-key");
    }
}
