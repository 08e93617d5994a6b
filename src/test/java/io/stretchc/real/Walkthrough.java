package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The shell blocks of a document, with their expected results. An {@code sh} block exits with 0, or with N after {@code
 * <!-- exit N -->}. A {@code text} block has lines that the preceding {@code sh} block prints, in this order. A block
 * after {@code <!-- nats -->} needs the {@code nats} CLI.
 *
 * @param blocks in the order of the document
 */
record Walkthrough(List<Block> blocks) {
    private static final Pattern FENCE =
            Pattern.compile("(?ms)(?:^<!-- (nats|exit (\\d+)) -->\\n)?^```(sh|text)\\n(.*?)^```$");

    /** A shell script, its exit code, and some of the lines that it prints. */
    record Block(String script, int exitCode, boolean needsNatsCli, List<String> expectedLines) {
        /**
         * Asserts that the output has the expected lines in order. A line that ends with {@code ...} is a prefix.
         */
        void assertPrinted(String output) {
            List<String> lines = output.lines().map(String::stripTrailing).toList();
            int from = 0;
            for (String line : expectedLines) {
                int at = from;
                while (at < lines.size() && !matches(lines.get(at), line)) {
                    at++;
                }
                assertThat(at)
                        .as(
                                "the line `%s` of the text, after line %d of what\n%s\nprinted:\n%s",
                                line, from, script, output)
                        .isLessThan(lines.size());
                from = at + 1;
            }
        }
    }

    static Walkthrough parse(String document) {
        var blocks = new ArrayList<Block>();
        var fence = FENCE.matcher(document);
        while (fence.find()) {
            if (fence.group(3).equals("sh")) {
                int exit = fence.group(2) == null ? 0 : Integer.parseInt(fence.group(2));
                blocks.add(new Block(fence.group(4), exit, "nats".equals(fence.group(1)), new ArrayList<>()));
            } else {
                fence.group(4)
                        .lines()
                        .filter(l -> !l.isBlank())
                        .forEach(blocks.get(blocks.size() - 1).expectedLines()::add);
            }
        }
        return new Walkthrough(blocks);
    }

    static String firstYamlBlock(String document) {
        return document.replaceFirst("(?s).*?```yaml\n(.*?)```.*", "$1");
    }

    private static boolean matches(String printed, String line) {
        return line.endsWith(" ...") ? printed.startsWith(line.substring(0, line.length() - 4)) : printed.equals(line);
    }
}
