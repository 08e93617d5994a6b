package io.stretchc.application.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerLogsTest {
    @Test
    void aStandbyThatNeverStartedDoesNotKeepOtherLogsFromBeingCopied(@TempDir Path lab, @TempDir Path report)
            throws IOException {
        Path log = Files.writeString(lab.resolve("PROD-east_1.log"), "panic: runtime error\n");

        ServerLogs.copyTo(report, List.of(lab.resolve("PROD-arbiter.log"), log));

        assertThat(report.resolve("server-PROD-east_1.log")).hasContent("panic: runtime error");
        assertThat(report.resolve("server-PROD-arbiter.log")).doesNotExist();
    }
}
