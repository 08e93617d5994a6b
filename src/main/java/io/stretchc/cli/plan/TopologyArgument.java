package io.stretchc.cli.plan;

import picocli.CommandLine.Parameters;

/** The topology file of a {@code plan} scenario that takes no other arguments. */
final class TopologyArgument {
    @Parameters(paramLabel = "TOPOLOGY", description = "Topology file.")
    private String file;

    String file() {
        return file;
    }
}
