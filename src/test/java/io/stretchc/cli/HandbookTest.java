package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.golden.GoldenFile;
import io.stretchc.release.KnownVersions;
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

/** Checks that the reference pages match the program, that all links resolve, and that the index reaches every page. */
class HandbookTest {
    private static final Path DOCS = Path.of("src/docs");
    private static final String GENERATED_NOTICE = "A test makes this page from the program, so do not edit it.\n";
    private static final Pattern LINK = Pattern.compile("(?<!`)\\[[^\\]\\n]+(?:\\n[^\\]\\n]+)?]\\(([^)\\s]+)\\)");
    /** Every command has this option, so the page lists it only once. */
    private static final String VERBOSE_OPTION = " +--verbose .*\n(?: {20,}.*\n)*";

    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    /** The connection options, which the page lists only once. */
    private static final Pattern CONNECTION_OPTIONS =
            Pattern.compile("  -s, --server=URLS (?s:.*?) --account-context=.*\n(?: {25,}.*\n)*");

    @Test
    void theCommandReferenceMatchesTheHelp() {
        var page = new StringBuilder("# Commands and their options\n\n" + GENERATED_NOTICE);
        String login = "";
        for (List<String> command : HelpTest.commands().toList()) {
            var words = new ArrayList<>(command);
            words.add("--help");
            String help = Invocation.of(words.toArray(new String[0])).out();
            var matcher = CONNECTION_OPTIONS.matcher(help);
            if (matcher.find()) {
                login = matcher.group();
                help = matcher.replaceFirst("      LOGIN                  See [the login](#the-login).\n");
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
        new GoldenFile(DOCS.resolve("reference/commands.md")).assertMatches(page + "```\n");
    }

    @Test
    void theTopologyReferenceMatchesTheSchema() throws IOException {
        JsonNode schema = new ObjectMapper().readTree(Files.readString(Path.of("schema/topology.schema.json")));
        var page = new StringBuilder("# Keys of a topology\n\n" + GENERATED_NOTICE + "\n## The file\n\n");
        JsonNode shared = schema.at("/definitions/settings/properties");
        appendKeyTable(schema, schema, page);
        schema.path("definitions").properties().forEach(definition -> {
            page.append("\n## ").append(definition.getKey()).append("\n\n");
            if (definition.getValue().has("description")) {
                page.append(definition.getValue().path("description").asText()).append("\n\n");
            }
            ObjectNode keys = definition.getValue().deepCopy();
            ObjectNode own = keys.withObjectProperty("properties");
            int all = own.size();
            if (!definition.getKey().equals("settings")) {
                shared.properties().forEach(s -> {
                    if (s.getValue().equals(own.path(s.getKey()))) {
                        own.remove(s.getKey());
                    }
                });
            }
            appendKeyTable(schema, keys, page);
            if (own.size() < all) {
                page.append("\nAlso the keys of [settings](#settings).\n");
            }
        });
        new GoldenFile(DOCS.resolve("reference/topology.md")).assertMatches(page.toString());
    }

    private static void appendKeyTable(JsonNode schema, JsonNode object, StringBuilder page) {
        page.append("| key | value | default | meaning |\n|---|---|---|---|\n");
        appendRows(schema, "", object, page);
        appendRows(schema, "[].", object.path("items"), page);
    }

    private static void appendRows(JsonNode schema, String prefix, JsonNode object, StringBuilder page) {
        Stream.concat(Stream.of(object), alternatives(object))
                .forEach(o -> o.path("properties").properties().forEach(property -> {
                    JsonNode key = property.getValue();
                    if (key.isBoolean() || !(key.has("description") || key.has("$ref"))) {
                        return; // only a condition on a key that has a row already
                    }
                    boolean isRequired = false;
                    for (JsonNode required : object.path("required")) {
                        isRequired |= required.asText().equals(property.getKey());
                    }
                    page.append("| `")
                            .append(prefix)
                            .append(property.getKey())
                            .append("` | ")
                            .append(type(key))
                            .append(" | ");
                    String defaultValue = key.has("default") ? "`" + key.path("default") + "`" : "";
                    page.append(isRequired ? "required" : defaultValue).append(" | ");
                    JsonNode meaning = key.has("description")
                            ? key
                            : schema.at(key.path("$ref").asText().substring(1));
                    page.append(meaning.path("description").asText().replace("|", "\\|"))
                            .append(" |\n");
                    appendRows(schema, prefix + property.getKey() + ".", key, page);
                    appendRows(schema, prefix + property.getKey() + "[].", key.path("items"), page);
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
    void theVersionTableMatchesTheServerFacts() {
        var page = new StringBuilder("# Releases of nats-server\n\n" + GENERATED_NOTICE + """

                Every check and plan is made for the release that runs. These are the facts in which releases differ.

                | what servers do | releases | what was seen |
                |---|---|---|
                """);
        for (ServerFact fact : ServerFact.values()) {
            page.append("| ").append(fact.statement()).append(" | ");
            page.append(fact.ranges().stream().map(Object::toString).collect(Collectors.joining("; ")));
            page.append(" | ").append(fact.evidence()).append(" |\n");
        }
        page.append("\nNewest known releases: ")
                .append(KnownVersions.newestOfEachMinor().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(", ")))
                .append(". stretchc treats a later release as the newest known one before it.\n");
        new GoldenFile(DOCS.resolve("reference/releases.md")).assertMatches(page.toString());
    }

    @Test
    void everyLinkResolvesAndTheIndexReachesEveryPage() throws IOException {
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
                        .filter(property -> !property.startsWith(DOCS.resolve("codes")) && property.startsWith(DOCS))
                        .toList());
    }

    /** Returns the targets of a page's links, after asserting that the files and headings exist. */
    private static Stream<Path> links(Path page, Map<Path, String> pages) {
        String text = pages.getOrDefault(page, "").replaceAll("(?ms)^( *)```.*?^\\1```", "");
        return LINK.matcher(text)
                .results()
                .map(matcher -> matcher.group(1))
                .filter(l -> !l.contains("://"))
                .map(link -> {
                    String[] parts = link.split("#", 2);
                    Path target = parts[0].isEmpty()
                            ? page
                            : page.resolveSibling(parts[0]).normalize();
                    assertThat(target).as("%s links to %s", page, link).exists();
                    if (page.startsWith(DOCS)) { // the web site contains only these files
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
                .map(matcher -> matcher.group(1)
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9_ -]", "")
                        .replace(' ', '-'))
                .toList();
    }
}
