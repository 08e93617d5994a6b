package io.stretchc.cluster;

import io.stretchc.golden.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Keeps the wording that the tests of one class see in one golden file, with a section for each test. The texts are
 * compared after the test's own assertions have passed, so rewriting the file cannot hide their failure.
 */
public final class GoldenTexts implements AfterEachCallback {
    private static final Path DIRECTORY = Path.of("src/test/golden/cluster");
    private static final String HEADING = "== ";

    private final List<String> texts = new ArrayList<>();

    /** Expects the text as the next line in the section of the running test. */
    public void expect(String text) {
        texts.add(text);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        if (texts.isEmpty() || context.getExecutionException().isPresent()) {
            return;
        }
        Path file = DIRECTORY.resolve(context.getRequiredTestClass().getSimpleName() + ".txt");
        SortedMap<String, String> sections = readSections(file);
        sections.put(context.getDisplayName(), String.join("\n", texts) + "\n");
        var content = new StringBuilder();
        sections.forEach((test, body) -> content.append(HEADING + test + "\n" + body));
        new GoldenFile(file).assertMatches(content.toString());
    }

    private static SortedMap<String, String> readSections(Path file) throws IOException {
        var sections = new TreeMap<String, String>();
        if (Files.exists(file)) {
            String test = "";
            for (String line : Files.readAllLines(file)) {
                if (line.startsWith(HEADING)) {
                    test = line.substring(HEADING.length());
                } else {
                    sections.merge(test, line + "\n", String::concat);
                }
            }
        }
        return sections;
    }
}
