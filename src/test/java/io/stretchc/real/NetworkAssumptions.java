package io.stretchc.real;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Assumptions;

/** Skips tests on machines that cannot give a lab its own networks. */
final class NetworkAssumptions {
    private NetworkAssumptions() {}

    /** Skips the test where no network namespace can be made. */
    static void assumeNamespaces() throws IOException, InterruptedException {
        String probe = "probe-" + ProcessHandle.current().pid(); // Other JVMs probe at the same time.
        Assumptions.assumeTrue(
                succeeds("ip", "netns", "add", probe) && succeeds("ip", "netns", "del", probe),
                "network namespaces take Linux, iproute2 and root");
    }

    /** Skips the test unless the machine can also add latency between sites. */
    static void assumeDistance() throws IOException, InterruptedException {
        assumeNamespaces();
        Assumptions.assumeTrue(
                succeeds("sh", "-c", "command -v vde_switch && command -v wirefilter"),
                "distance takes the Debian packages vde-switch and vde-wirefilter");
    }

    /** Runs a shell command and returns its standard output. */
    static String runShell(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output;
    }

    private static boolean succeeds(String... command) throws IOException, InterruptedException {
        try {
            return new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        }
    }
}
