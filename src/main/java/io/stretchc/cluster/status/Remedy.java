package io.stretchc.cluster.status;

/**
 * Advice that may suggest stretchc commands. The checks and the planner do not know how the operator named the topology
 * and the connection, so their commands end with the placeholder {@code TOPOLOGY}, as in {@code stretchc plan
 * TOPOLOGY}. The remedy is rendered once, where it is shown.
 *
 * @param template the text with its placeholders, as the manual prints it
 */
public record Remedy(String template) {
    private static final String PLACEHOLDER = " TOPOLOGY";

    /**
     * Returns the text with complete commands, which the operator can paste into a shell.
     *
     * @param arguments the topology file and the connection options, quoted for a shell
     */
    public String render(String arguments) {
        return template.replace(PLACEHOLDER, " " + arguments);
    }

    /** Returns the text for a reader whose topology file and connection options are not known. */
    public String renderWithoutArguments() {
        return template.replace(PLACEHOLDER, "");
    }
}
