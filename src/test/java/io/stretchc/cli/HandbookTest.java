package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.golden.GoldenFile;
import io.stretchc.release.KnownReleases;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The handbook: its reference is made from the program, its links lead somewhere, and its index leads to every page. */
class HandbookTest {
    private static final Path DOCS = Path.of("src/docs");
    private static final String MADE = "A test makes this page from the program, so do not edit it.\n";
    private static final Pattern LINK = Pattern.compile("(?<!`)\\[[^\\]\\n]+(?:\\n[^\\]\\n]+)?]\\(([^)\\s]+)\\)");
    /** Every command has this option, so the page lists it only once. */
    private static final String VERBOSE_OPTION = " +--verbose .*\n(?: {20,}.*\n)*";

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    /** The options for the login, which many commands have. */
    private static final Pattern LOGIN =
            Pattern.compile("  -s, --server=URLS (?s:.*?) --account-context=.*\n(?: {25,}.*\n)*");

    @Test
    void theReferenceOfCommandsIsTheirHelp() {
        var page = new StringBuilder("# Commands and their options\n\n" + MADE);
        String login = "";
        for (List<String> command : HelpTest.commands().toList()) {
            var words = new ArrayList<>(command);
            words.add("--help");
            String help = Invocation.of(words.toArray(new String[0])).out();
            var m = LOGIN.matcher(help);
            if (m.find()) {
                login = m.group();
                help = m.replaceFirst("      LOGIN                  See [the login](#the-login).\n");
            }
            page.append(("\n## stretchc " + String.join(" ", command)).stripTrailing())
                    .append("\n\n```text\n");
            if (!command.isEmpty()) {
                help = help.replaceFirst(VERBOSE_OPTION, "");
            }
            page.append(help.replaceFirst("Usage: .*\n(?: +.*\n)*", "")
                    .replaceAll(" +-[hV], --(help|version) .*\n", "")
                    .replace("See [the login](#the-login).", "The options of \"The login\" below."));
            page.append("```\n");
        }
        page.append("\n## The login\n\nCommands that talk to a cluster have these options:\n\n```text\n")
                .append(login);
        new GoldenFile(DOCS.resolve("reference/commands.md")).mustHold(page + "```\n");
    }

    @Test
    void theReferenceOfTopologiesIsTheirSchema() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(Files.readString(Path.of("schema/topology.schema.json")));
        var page = new StringBuilder("# Keys of a topology\n\n" + MADE + "\n## The file\n\n");
        JsonNode shared = schema.at("/definitions/settings/properties");
        keys(schema, schema, page);
        schema.path("definitions").properties().forEach(d -> {
            page.append("\n## ").append(d.getKey()).append("\n\n");
            if (d.getValue().has("description")) {
                page.append(d.getValue().path("description").asText()).append("\n\n");
            }
            ObjectNode keys = d.getValue().deepCopy();
            ObjectNode own = keys.withObjectProperty("properties");
            int all = own.size();
            if (!d.getKey().equals("settings")) {
                shared.properties().forEach(s -> {
                    if (s.getValue().equals(own.path(s.getKey()))) {
                        own.remove(s.getKey());
                    }
                });
            }
            keys(schema, keys, page);
            if (own.size() < all) {
                page.append("\nAlso the keys of [settings](#settings).\n");
            }
        });
        new GoldenFile(DOCS.resolve("reference/topology.md")).mustHold(page.toString());
    }

    private static void keys(JsonNode schema, JsonNode object, StringBuilder page) {
        page.append("| key | value | default | meaning |\n|---|---|---|---|\n");
        rows(schema, "", object, page);
        rows(schema, "[].", object.path("items"), page);
    }

    private static void rows(JsonNode schema, String prefix, JsonNode object, StringBuilder page) {
        Stream.concat(Stream.of(object), alternatives(object))
                .forEach(o -> o.path("properties").properties().forEach(p -> {
                    JsonNode key = p.getValue();
                    if (key.isBoolean() || !(key.has("description") || key.has("$ref"))) {
                        return; // only a condition on a key that has a row already
                    }
                    boolean must = false;
                    for (JsonNode r : object.path("required")) {
                        must |= r.asText().equals(p.getKey());
                    }
                    page.append("| `")
                            .append(prefix)
                            .append(p.getKey())
                            .append("` | ")
                            .append(type(key))
                            .append(" | ");
                    page.append(must ? "required" : key.has("default") ? "`" + key.path("default") + "`" : "")
                            .append(" | ");
                    JsonNode meaning = key.has("description")
                            ? key
                            : schema.at(key.path("$ref").asText().substring(1));
                    page.append(meaning.path("description").asText().replace("|", "\\|"))
                            .append(" |\n");
                    rows(schema, prefix + p.getKey() + ".", key, page);
                    rows(schema, prefix + p.getKey() + "[].", key.path("items"), page);
                }));
    }

    private static Stream<JsonNode> alternatives(JsonNode object) {
        var all = new ArrayList<JsonNode>();
        List.of("oneOf", "anyOf", "allOf").forEach(k -> object.path(k).forEach(all::add));
        return all.stream();
    }

    private static String type(JsonNode key) {
        if (key.has("$ref")) {
            String name = key.path("$ref").asText().replaceFirst(".*/", "");
            return "[" + name + "](#" + name + ")";
        }
        if (key.has("enum")) {
            var words = new ArrayList<String>();
            key.path("enum").forEach(e -> words.add("`" + e.asText() + "`"));
            return String.join(", ", words);
        }
        if (key.path("type").asText().equals("array")) {
            return "list of " + type(key.path("items"));
        }
        var types = new ArrayList<String>();
        (key.path("type").isArray() ? key.path("type") : List.of(key.path("type"))).forEach(t -> types.add(t.asText()));
        alternatives(key).map(HandbookTest::type).filter(t -> !t.isEmpty()).forEach(types::add);
        return types.stream().filter(t -> !t.isEmpty()).distinct().collect(Collectors.joining(" or "));
    }

    @Test
    void theTableOfReleasesIsWhatPlansRelyOn() {
        var page = new StringBuilder("# Releases of nats-server\n\n" + MADE + """

                Every check and plan is made for the release that runs. These are the facts in which releases differ.

                | what servers do | releases | what was seen |
                |---|---|---|
                """);
        for (ServerFact fact : ServerFact.values()) {
            page.append("| ").append(fact.statement()).append(" | ");
            page.append(fact.ranges().stream().map(Object::toString).collect(Collectors.joining("; ")));
            page.append(" | ").append(fact.seen()).append(" |\n");
        }
        page.append("\nNewest known releases: ")
                .append(KnownReleases.newestOfEach().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", ")))
                .append(". stretchc treats a later release as the newest known one before it.\n");
        new GoldenFile(DOCS.resolve("reference/releases.md")).mustHold(page.toString());
    }

    @Test
    void everyLinkLeadsSomewhereAndTheIndexToEveryPage() throws IOException {
        Map<Path, String> pages = new TreeMap<>(Map.of(Path.of("README.md"), Files.readString(Path.of("README.md"))));
        try (Stream<Path> files = Files.walk(DOCS)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".md")).toList()) {
                pages.put(file, Files.readString(file));
            }
        }
        var reached = new TreeSet<Path>();
        var next = new ArrayDeque<>(List.of(DOCS.resolve("README.md")));
        while (!next.isEmpty()) {
            Path page = next.remove();
            if (reached.add(page)) {
                links(page, pages).filter(pages::containsKey).forEach(next::add);
            }
        }
        links(Path.of("README.md"), pages).forEach(l -> assertThat(l).exists());

        assertThat(reached)
                .containsAll(pages.keySet().stream()
                        .filter(p -> !p.startsWith(DOCS.resolve("codes")) && p.startsWith(DOCS))
                        .toList());
    }

    /** The files that a page links to; they and the headings are there. */
    private static Stream<Path> links(Path page, Map<Path, String> pages) {
        String text = pages.getOrDefault(page, "").replaceAll("(?ms)^( *)```.*?^\\1```", "");
        return LINK.matcher(text)
                .results()
                .map(m -> m.group(1))
                .filter(l -> !l.contains("://"))
                .map(link -> {
                    String[] parts = link.split("#", 2);
                    Path parent = page.getParent();
                    Path target = parts[0].isEmpty()
                            ? page
                            : (parent == null ? Path.of(parts[0]) : parent.resolve(parts[0])).normalize();
                    assertThat(target).as("%s links to %s", page, link).exists();
                    if (page.startsWith(DOCS)) { // the web site has nothing else
                        assertThat(target).as("%s links to %s", page, link).startsWith(DOCS);
                    }
                    if (parts.length > 1) {
                        assertThat(anchors(pages.getOrDefault(target, "")))
                                .as("%s links to %s", page, link)
                                .contains(parts[1]);
                    }
                    return target;
                });
    }

    private static List<String> anchors(String text) {
        return HEADING.matcher(text)
                .results()
                .map(m -> m.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
