package io.stretchc.cli;

import java.util.List;
import picocli.CommandLine.Parameters;

/** The topology file of a {@code plan} scenario that takes no other arguments. */
final class TopologyArgument {
    @Parameters(arity = "1", paramLabel = "TOPOLOGY", hideParamSyntax = true, description = "Topology file.")
    private List<String> files;

    String file() {
        return files.get(files.size() - 1);
    }
}
