package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.schema.TopologyKey;
import io.stretchc.release.KnownReleases;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;

/** Renders the pages of {@code stretchc explain} that are generated, and not packaged as files. */
public final class Explanation {
    private Explanation() {}

    /** Renders the page of a topology key: its meaning, the values that it takes, and the keys below it. */
    public static String of(TopologyKey key, Screen screen) {
        boolean isRoot = key.name().isEmpty();
        var page = new TextLines().add((isRoot ? "topology" : key.name()) + "\n");
        page.add(screen.paragraph("  ", "  ", key.description()));
        if (!isRoot) {
            page.add("\n" + renderProperties(key, screen));
        }
        if (!key.keys().isEmpty()) {
            page.add("\nKeys\n" + renderChildKeys(key, screen));
        }
        return page.toString();
    }

    private static String renderProperties(TopologyKey key, Screen screen) {
        Columns table = screen.table().add("type", key.type());
        table.add("required", key.required() ? "yes" : "no");
        key.usual().ifPresent(value -> table.add("default", value));
        if (!key.values().isEmpty()) {
            table.add("values", String.join(", ", key.values()));
        }
        key.examples().stream().findFirst().ifPresent(example -> table.add("example", example));
        return table.text("  ");
    }

    private static String renderChildKeys(TopologyKey key, Screen screen) {
        Columns table = screen.table();
        for (TopologyKey child : key.keys()) {
            String firstSentence = child.description().replaceFirst("(?s)(?<=\\.) .*", "");
            table.add(child.word() + (child.required() ? " (required)" : ""), firstSentence);
        }
        return table.text("  ");
    }

    /** Renders the page that lists how nats-server versions differ in behaviour, and which versions are known. */
    public static String ofReleases(Screen screen) {
        var page = new TextLines();
        for (ServerFact fact : ServerFact.values()) {
            page.add(screen.paragraph("", "", fact.statement() + "."));
            page.add(screen.paragraph("  versions: ", "    ", join(fact.ranges(), "; ")));
            page.add(screen.paragraph("  seen: ", "    ", fact.seen()));
            String tests = join(fact.tests(), ", ");
            if (!tests.isEmpty()) {
                page.add(screen.paragraph("  relied on by tests on real servers: ", "    ", tests));
            }
            page.add("\n");
        }
        page.add(screen.lines("Newest known releases: " + join(KnownReleases.newestOfEach(), ", ") + ".\n"));
        page.add(screen.paragraph("", "", Messages.text("""
        A version after one of these is treated as the newest known release before it. A version before %s
        is not supported.""", ServerFact.SUPPORTED.since())));
        return page.toString();
    }

    private static String join(List<?> values, String separator) {
        return values.stream().map(Object::toString).collect(Collectors.joining(separator));
    }
}
