package io.stretchc.cluster.status;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Advice that may suggest stretchc commands. The checks and the planner do not know how the operator named the topology
 * and the connection, so a remedy leaves places for these arguments, and is rendered once, where it is shown.
 *
 * @param parts the texts before, between and after the places for the arguments
 */
public record Remedy(List<String> parts) {
    private static final String PLACEHOLDER = " TOPOLOGY";
    private static final Pattern PLACEHOLDER_WORD = Pattern.compile(PLACEHOLDER + "(?![\\w.-])");

    public Remedy {
        parts = List.copyOf(parts);
    }

    /** Creates a remedy with a place wherever the template has the word {@code TOPOLOGY}, as in {@code stretchc plan TOPOLOGY}. */
    public Remedy(String template) {
        this(List.of(PLACEHOLDER_WORD.split(template, -1)));
    }

    /** Creates a remedy that is always shown as it is, whatever names it contains. */
    public static Remedy literal(String text) {
        return new Remedy(List.of(text));
    }

    /** Returns the text with placeholders, as the manual prints it. */
    public String template() {
        return String.join(PLACEHOLDER, parts);
    }

    /**
     * Returns the text with complete commands, which the operator can paste into a shell.
     *
     * @param arguments the topology file and the connection options, quoted for a shell
     */
    public String render(String arguments) {
        return String.join(" " + arguments, parts);
    }

    /** Returns the text for a reader whose topology file and connection options are not known. */
    public String renderWithoutArguments() {
        return String.join("", parts);
    }
}
