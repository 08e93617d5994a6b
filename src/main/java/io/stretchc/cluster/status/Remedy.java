package io.stretchc.cluster.status;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Advice that consists of text and commands. The checks and the planner do not know how the operator named the topology
 * and the connection, so a remedy is rendered with these arguments once, where it is shown.
 *
 * @param instructions the parts of the advice, in the order in which they are read
 */
public record Remedy(List<Instruction> instructions) {
    public Remedy {
        instructions = List.copyOf(instructions);
    }

    /** Reads a remedy in the {@linkplain RemedyTemplate notation of the manual}. */
    public Remedy(String template) {
        this(RemedyTemplate.parse(template));
    }

    /** Creates a remedy that is always shown as it is, whatever names it contains. */
    public static Remedy literal(String text) {
        return new Remedy(List.of(new Instruction.Manual(text)));
    }

    /** Returns the text in the notation of the manual. */
    public String template() {
        return render(RemedyTemplate.TOPOLOGY);
    }

    /**
     * Returns the text with complete commands, which the operator can paste into a shell.
     *
     * @param arguments the topology file and the connection options, quoted for a shell
     */
    public String render(String arguments) {
        return instructions.stream().map(part -> part.render(arguments)).collect(Collectors.joining());
    }

    /** Returns the text for a reader whose topology file and connection options are not known. */
    public String renderWithoutArguments() {
        return render("");
    }
}
