package io.stretchc.render.diagnostics;

import io.stretchc.language.schema.TopologyKey;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import io.stretchc.render.Screen;
import io.stretchc.render.TextLines;
import io.stretchc.render.TextTable;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the pages of {@code stretchc explain} that are generated, and not packaged as files. */
public final class ExplainPages {
    private ExplainPages() {}

    /** Renders the page of a topology key: its meaning, the values that it takes, and the keys below it. */
    public static String renderKey(TopologyKey key, Screen screen) {
        boolean isRoot = key.name().isEmpty();
        var page = new TextLines().add((isRoot ? "topology" : key.name()) + "\n");
        page.add(screen.wrapParagraph("  ", "  ", key.description()));
        if (!isRoot) {
            page.add("\n" + renderProperties(key, screen));
        }
        if (!key.children().isEmpty()) {
            page.add("\nKeys\n" + renderChildKeys(key, screen));
        }
        return page.toString();
    }

    private static String renderProperties(TopologyKey key, Screen screen) {
        TextTable table = screen.newTable().addRow("type", key.type());
        table.addRow("required", key.required() ? "yes" : "no");
        key.defaultValue().ifPresent(value -> table.addRow("default", value));
        if (!key.allowedValues().isEmpty()) {
            table.addRow("values", String.join(", ", key.allowedValues()));
        }
        key.examples().stream().findFirst().ifPresent(example -> table.addRow("example", example));
        return table.render("  ");
    }

    private static String renderChildKeys(TopologyKey key, Screen screen) {
        TextTable table = screen.newTable();
        for (TopologyKey child : key.children()) {
            String firstSentence = child.description().replaceFirst("(?s)(?<=\\.) .*", "");
            table.addRow(child.simpleName() + (child.required() ? " (required)" : ""), firstSentence);
        }
        return table.render("  ");
    }

    /** Renders the page that lists how nats-server versions differ in behaviour, and which versions are known. */
    public static String renderVersions(Screen screen) {
        var page = new TextLines();
        for (ServerFact fact : ServerFact.values()) {
            page.add(screen.wrapParagraph("", "", fact.statement() + "."));
            page.add(screen.wrapParagraph("  Versions: ", "    ", join(fact.ranges(), "; ")));
            page.add(screen.wrapParagraph("  Evidence: ", "    ", fact.evidence()));
            String tests = join(fact.tests(), ", ");
            if (!tests.isEmpty()) {
                page.add(screen.wrapParagraph("  Tested by: ", "    ", tests));
            }
            page.add("\n");
        }
        page.add(screen.wrapLines("Newest known versions: " + join(KnownVersions.newestOfEachMinor(), ", ") + ".\n"));
        page.add(screen.wrapParagraph("", "", Messages.format("""
        A later version is treated like the newest known version before it. Versions before %s are not supported.""", ServerFact.SUPPORTED.since())));
        return page.toString();
    }

    private static String join(List<?> values, String separator) {
        return values.stream().map(Object::toString).collect(Collectors.joining(separator));
    }
}
