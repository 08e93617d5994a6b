package io.stretchc.compiler.compile;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Setting;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * Writes the free-form {@code extra} settings in nats-server's configuration syntax.
 *
 * @param includePrefix the path from the written file to the directory of {@code accounts.conf}, to which includes are
 *     relative
 * @param placeholders expands the placeholders in a string
 */
record ExtraWriter(Setting.Block settings, String includePrefix, UnaryOperator<String> placeholders) {
    /** Blocks that the template writes and that accept further settings. */
    private static final List<String> GENERATED_BLOCKS =
            List.of("cluster", "gateway", "jetstream", "leafnodes", "mqtt", "websocket");

    /** Blocks whose keys are subjects, and so need quotes. */
    private static final List<String> MAPPINGS = List.of("mappings", "maps");

    private static final String INCLUDE = "include";

    /** Returns a writer that replaces {@code {server}} and {@code {site}} with the name and site of this server. */
    static ExtraWriter forServer(Setting.Block settings, ServerModel server) {
        return new ExtraWriter(settings, "../", server::expandPlaceholders);
    }

    /** Returns the lines for settings that all servers share, such as those of an account. */
    static List<String> sharedLines(Setting.Block settings) {
        return new ExtraWriter(settings, "", text -> text).lines();
    }

    /** Returns one value in the configuration of a server. */
    static String format(Setting value, ServerModel server) {
        var text = new StringBuilder();
        forServer(Setting.Block.EMPTY, server).writeValue(value, "", text);
        return text.toString();
    }

    List<String> lines() {
        var text = new StringBuilder();
        settings.entries().forEach(entry -> writeSetting(entry, "", text));
        return text.toString().lines().toList();
    }

    /** Returns the top-level settings. An include comes first, because other settings may use its variables. */
    String topLevel() {
        var text = new StringBuilder();
        settings.entries().stream()
                .filter(entry -> !GENERATED_BLOCKS.contains(entry.name()))
                .sorted(Comparator.comparing(entry -> !entry.name().equals(INCLUDE)))
                .forEach(entry -> writeSetting(entry, "", text));
        return text.toString();
    }

    /** Returns the settings to add inside a generated block. */
    String insideBlock(String block) {
        var text = new StringBuilder();
        Setting.Block blockSettings = settings.block(block);
        // ServerView.listenAddress has already put this host and port into `listen`.
        boolean hostInListen = block.equals("cluster") || blockSettings.get("port") == null;
        blockSettings.entries().stream()
                .filter(entry -> !entry.name().equals("port") || !block.equals("cluster"))
                .filter(entry -> !entry.name().equals("host") || !hostInListen)
                .forEach(entry -> writeSetting(entry, "  ", text));
        return text.toString();
    }

    private void writeSetting(Setting.Entry entry, String indent, StringBuilder text) {
        if (entry.name().equals(INCLUDE) && entry.value() instanceof Setting.Text file) {
            text.append(
                    indent + "include " + ConfText.quotedName(includePrefix + placeholders.apply(file.value())) + "\n");
            return;
        }
        text.append(indent).append(entry.name()).append(": ");
        if (Setting.Entry.hasUserKeys(entry.name()) && entry.value() instanceof Setting.Block block) {
            writeUserKeys(entry.name(), block, indent, text);
        } else {
            writeValue(entry.value(), indent, text);
        }
        text.append('\n');
    }

    private void writeUserKeys(String blockName, Setting.Block block, String indent, StringBuilder text) {
        boolean hasSubjects = MAPPINGS.contains(blockName.toLowerCase(Locale.ROOT));
        text.append("{\n");
        for (Setting.Entry entry : block.entries()) {
            boolean needsQuotes =
                    hasSubjects || !entry.hasPlainName() || entry.name().equalsIgnoreCase(INCLUDE);
            text.append(indent)
                    .append("  ")
                    .append(needsQuotes ? ConfText.quotedName(entry.name()) : entry.name())
                    .append(": ");
            writeValue(entry.value(), indent + "  ", text);
            text.append('\n');
        }
        text.append(indent).append('}');
    }

    private void writeValue(Setting value, String indent, StringBuilder text) {
        if (value instanceof Setting.Text string) {
            text.append(ConfText.quoted(placeholders.apply(string.value())));
        } else if (value instanceof Setting.Literal literal) {
            text.append(literal.value());
        } else if (value instanceof Setting.Variable variable) {
            text.append('$').append(variable.name());
        } else if (value instanceof Setting.Sequence list) {
            text.append("[\n");
            for (Setting item : list.items()) {
                text.append(indent).append("  ");
                writeValue(item, indent + "  ", text);
                text.append('\n');
            }
            text.append(indent).append(']');
        } else if (value instanceof Setting.Block block) {
            text.append("{\n");
            block.entries().forEach(entry -> writeSetting(entry, indent + "  ", text));
            text.append(indent).append('}');
        }
    }
}
