package io.stretchc.recovery.plan;

import io.stretchc.golden.GoldenFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The explanations that one test class expects, as titled sections of one golden file. It is for texts that a plan
 * stores without a type, such as the reason of a step.
 */
public final class GoldenSections {
    private static final String HEADING = "=== ";
    private static final Pattern SECTION_START = Pattern.compile("^" + HEADING, Pattern.MULTILINE);

    private final Path path;

    public GoldenSections(String name) {
        path = Path.of("src/test/golden/planner", name + ".txt");
    }

    /** Fails unless the section with this title has exactly this text. */
    public void assertMatches(String title, String actual) {
        SortedMap<String, String> sections = readSections();
        sections.put(title, actual + "\n\n");
        var file = new StringBuilder();
        sections.forEach((heading, text) ->
                file.append(HEADING).append(heading).append('\n').append(text));
        new GoldenFile(path).assertMatches(file.toString());
    }

    private SortedMap<String, String> readSections() {
        var sections = new TreeMap<String, String>();
        try {
            SECTION_START
                    .splitAsStream(Files.exists(path) ? Files.readString(path) : "")
                    .filter(section -> !section.isEmpty())
                    .map(section -> section.split("\n", 2))
                    .forEach(titleAndText -> sections.put(titleAndText[0], titleAndText[1]));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return sections;
    }
}
