package io.stretchc.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The README or a guide, with the code that it contains. */
record ManualPage(Path path, String text) {
    private static final Pattern FENCE = Pattern.compile("(?ms)^```(\\w*)\n(.*?)^```$");
    private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");

    /** The arguments of stretchc, up to a pipe, a redirection, a comment or the end of the command. */
    private static final Pattern COMMAND = Pattern.compile("(?m)(?:^|[ (]|\\./)stretchc ((?:'[^']*'|[^\n|&;<>)#])+)");

    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|\\S+");

    static ManualPage read(Path path) throws IOException {
        return new ManualPage(path, Files.readString(path));
    }

    /** Returns the README and every page of the manual that is not generated. */
    static List<ManualPage> readAll() throws IOException {
        var pages = new ArrayList<>(List.of(read(Path.of("README.md"))));
        try (Stream<Path> files = Files.list(Path.of("src/docs"))) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".md")).sorted().toList()) {
                pages.add(read(file));
            }
        }
        return pages;
    }

    /** Returns the contents of the fenced blocks in this language. */
    List<String> blocks(String language) {
        return FENCE.matcher(text)
                .results()
                .filter(fence -> fence.group(1).equals(language))
                .map(fence -> fence.group(2))
                .toList();
    }

    /** Returns the arguments of each stretchc command in a shell block. */
    Stream<List<String>> blockCommands() {
        return Stream.concat(blocks("sh").stream(), blocks("bash").stream()).flatMap(ManualPage::commands);
    }

    /** Returns the arguments of each stretchc command in inline code, which may omit required ones. */
    Stream<List<String>> inlineCommands() {
        return INLINE_CODE
                .matcher(FENCE.matcher(text).replaceAll(""))
                .results()
                .flatMap(code -> commands(code.group(1).replace('\n', ' ')));
    }

    private static Stream<List<String>> commands(String script) {
        return COMMAND.matcher(script.replace("\\\n", " "))
                .results()
                .map(command -> WORD.matcher(command.group(1))
                        .results()
                        .map(word -> word.group().replaceAll("[\"']", ""))
                        .toList());
    }
}
