package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.schema.TopologyKey;
import io.stretchc.release.KnownReleases;
import io.stretchc.release.ServerFact;
import java.util.List;
import java.util.stream.Collectors;

/** The pages of {@code explain} that no file has. */
public final class Explanation {
    private Explanation() {}

    /** A key of the topology: what it means, what it takes, and the keys below it. */
    public static String of(TopologyKey key, Screen screen) {
        var text = new TextLines().add((key.name().isEmpty() ? "topology" : key.name()) + "\n");
        text.add(screen.paragraph("  ", "  ", key.description()));
        if (!key.name().isEmpty()) {
            Columns facts = screen.table().add("type", key.type());
            facts.add("required", key.required() ? "yes" : "no");
            key.usual().ifPresent(d -> facts.add("default", d));
            if (!key.values().isEmpty()) {
                facts.add("values", String.join(", ", key.values()));
            }
            key.examples().stream().limit(1).forEach(e -> facts.add("example", e));
            text.add("\n" + facts.text("  "));
        }
        Columns below = screen.table();
        for (TopologyKey k : key.keys()) {
            String first = k.description().replaceFirst("(?s)(?<=\\.) .*", "");
            below.add(k.word() + (k.required() ? " (required)" : ""), first);
        }
        return text + (key.keys().isEmpty() ? "" : "\nKeys\n" + below.text("  "));
    }

    /** The facts in which releases of nats-server differ, and the releases that are known. */
    public static String ofReleases(Screen screen) {
        var page = new TextLines();
        for (ServerFact fact : ServerFact.values()) {
            page.add(screen.paragraph("", "", fact.statement() + "."));
            page.add(screen.paragraph("  versions: ", "    ", joined(fact.ranges(), "; ")));
            page.add(screen.paragraph("  seen: ", "    ", fact.seen()));
            String tests = joined(fact.tests(), ", ");
            String relied = "  relied on by tests on real servers: ";
            page.add(tests.isEmpty() ? "\n" : screen.paragraph(relied, "    ", tests) + "\n");
        }
        page.add(screen.lines("Newest known releases: " + joined(KnownReleases.newestOfEach(), ", ") + ".\n"));
        return page.add(screen.paragraph("", "", Messages.text("""
                        A version after one of these is treated as the newest known release before it. A version before %s
                        is not supported.""", ServerFact.SUPPORTED.since())))
                .toString();
    }

    private static String joined(List<?> values, String separator) {
        return values.stream().map(Object::toString).collect(Collectors.joining(separator));
    }
}
