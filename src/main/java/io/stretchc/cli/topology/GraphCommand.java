package io.stretchc.cli.topology;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.render.topology.MermaidGraph;
import io.stretchc.render.topology.SvgGraph;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc graph}: draws a topology as a diagram. */
@Command(
        name = "graph",
        description =
                "Draw a diagram of a topology: sites, servers, placements, leaf clusters, gateways and mirroring.",
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc graph topologies/stretch.yaml   # for a mermaid block in Markdown",
            "  stretchc graph topologies/stretch.yaml --format svg > stretch.svg"
        })
public final class GraphCommand extends AbstractCommand {
    /** The constants are spelled as the user types them. */
    enum Format {
        mermaid,
        svg
    }

    @Parameters(index = "0", paramLabel = "TOPOLOGY", description = "Topology file.")
    private String topologyFile;

    @Option(names = "--format", paramLabel = "F", description = "Output format: mermaid (default) or svg.")
    private Format format = Format.mermaid;

    @Override
    protected ExitCode run(Console console) {
        ResolvedTopology topology = TopologyLoader.read(console, topologyFile, null);
        console.print(format == Format.svg ? SvgGraph.render(topology) : MermaidGraph.render(topology));
        return ExitCode.OK;
    }
}
