package io.stretchc.real;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Follows the two tutorials as they are written, on real servers. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
@Tag("slow")
final class WalkthroughIT {
    private static final int FIRST_PORT = 17900;

    @TempDir
    private Path home = Path.of("");

    @Test
    void theFailoverTutorialBehavesAsDocumented() throws Exception {
        try (var reader = new ManualReader(Path.of("src/docs/failover-tutorial.md"), home, FIRST_PORT)) {
            reader.runRemaining();
        }
    }

    @Test
    void gettingStartedBehavesAsDocumented() throws Exception {
        Path page = Path.of("src/docs/getting-started.md");
        try (var reader = new ManualReader(page, home, FIRST_PORT)) {
            reader.runUntil("stretchc plan");
            Path topology = home.resolve("shop.yaml");
            String newDefaults = Walkthrough.firstYamlBlock(Files.readString(page));
            Files.writeString(topology, Files.readString(topology).replace("\ndefaults:\n", "\n" + newDefaults));
            reader.runRemaining();
        }
    }
}
