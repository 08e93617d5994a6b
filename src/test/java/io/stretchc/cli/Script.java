package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a test script in the txtar format. The archive's comment has one directive per line. Its files are extracted
 * into an empty directory, which arguments and expected output call {@code $WORK}.
 *
 * <pre>
 *   exec stretchc ARGS   run in this process; must exit with 0 unless `exit` follows
 *   exit N               assert the exit code of the last exec
 *   stdout F, stderr F   assert that the output equals the archive's file F; `-` for no output
 *   stdin F              use F as standard input of the next exec
 *   exists P, absent P   assert whether a file or directory exists
 *   cmp P F              assert that the file P equals the archive's file F
 *   equal P Q            assert that the files P and Q have the same text
 *   files P F            assert that the sorted files below P are the lines of F
 *   save P, same P       record the contents and times of all files below P; assert that they are unchanged
 *   append P TEXT        add a line to a file
 *   replace P OLD NEW    replace the only occurrence of a text in a file
 *   bytes P HEX          write a binary file
 *   remove P, mkdir P    delete a file, create a directory
 *   id P                 set $ID to the id of the plan P, without its `sha256:`
 *   seal P               substitute $ID in the journal P, and add the checksums of its lines
 * </pre>
 */
final class Script {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|(\\S+)");
    private static final Pattern ID = Pattern.compile("(?m)^id: \"sha256:([0-9a-f]{64})\"$");

    /** What a script does when an output differs from the expected one. */
    enum Mode {
        /** Fails at the first difference. */
        COMPARE,
        /** Stores every output that differs in the archive, and fails at the end. */
        REWRITE
    }

    private final Path path;
    private final Txtar archive;
    private final Path work;
    private final Mode mode;
    private final SortedMap<String, String> saved = new TreeMap<>();
    private final Map<String, String> rewritten = new LinkedHashMap<>();
    private byte[] input = new byte[0];
    private Invocation lastInvocation = new Invocation(0, "", "");
    private boolean exitSeen = true;
    private String id = "";

    Script(Path path, Path work, Mode mode) throws IOException {
        this.path = path;
        this.archive = Txtar.parse(Files.readString(path));
        this.work = work;
        this.mode = mode;
    }

    void run() throws IOException {
        for (Map.Entry<String, String> file : archive.files().entrySet()) {
            Path target = work.resolve(file.getKey());
            Files.createDirectories(work.resolve(target).getParent());
            Files.writeString(target, file.getValue());
        }
        int number = 0;
        for (String line : archive.comment().lines().toList()) {
            number++;
            if (!line.isBlank() && !line.startsWith("#")) {
                try {
                    runDirective(splitWords(line));
                } catch (AssertionError e) {
                    throw new AssertionError(
                            path + ":" + number + ": " + line + "\n" + e.getMessage() + "\n" + lastInvocation, e);
                }
            }
        }
        assertDefaultExitCode();
        if (!rewritten.isEmpty()) {
            var files = new LinkedHashMap<>(archive.files());
            files.putAll(rewritten);
            Files.writeString(path, new Txtar(archive.comment(), files).render());
            fail("rewrote " + path + "; read the change, then run again without -Dgolden=write");
        }
    }

    private void runDirective(List<String> words) throws IOException {
        switch (words.get(0)) {
            case "exec" -> exec(words);
            case "exit" -> {
                exitSeen = true;
                assertThat(lastInvocation.exit()).isEqualTo(Integer.parseInt(words.get(1)));
            }
            case "stdout" -> assertOutput(lastInvocation.out(), words.get(1));
            case "stderr" -> assertOutput(lastInvocation.err(), words.get(1));
            case "stdin" -> input = archivedFile(words.get(1)).getBytes(StandardCharsets.UTF_8);
            case "exists" -> assertThat(pathArgument(words)).exists();
            case "absent" -> assertThat(pathArgument(words)).doesNotExist();
            case "cmp" -> assertOutput(Files.readString(pathArgument(words)), words.get(2));
            case "equal" ->
                assertThat(pathArgument(words)).hasSameTextualContentAs(Path.of(expandVariables(words.get(2))));
            case "files" ->
                assertOutput(String.join("", snapshotTree(pathArgument(words)).keySet()), words.get(2));
            case "save" -> saved.putAll(snapshotTree(pathArgument(words)));
            case "same" -> assertThat(snapshotTree(pathArgument(words))).isEqualTo(saved);
            case "append" ->
                Files.writeString(pathArgument(words), Files.readString(pathArgument(words)) + words.get(2) + "\n");
            case "replace" -> replace(pathArgument(words), words.get(2), words.get(3));
            case "bytes" -> Files.write(pathArgument(words), HexFormat.of().parseHex(words.get(2)));
            case "remove" -> Files.delete(pathArgument(words));
            case "id" -> id = readPlanId(pathArgument(words));
            case "seal" ->
                Files.writeString(
                        pathArgument(words),
                        JournalChecksums.of(
                                Files.readString(pathArgument(words)).replace("$ID", id)));
            case "mkdir" -> Files.createDirectories(pathArgument(words));
            default -> fail("there is no directive " + words.get(0));
        }
    }

    private void exec(List<String> words) {
        assertDefaultExitCode();
        assertThat(words.get(1)).isEqualTo("stretchc");
        String[] args = words.stream().skip(2).map(this::expandVariables).toArray(String[]::new);
        lastInvocation = Invocation.of(new ByteArrayInputStream(input), args);
        input = new byte[0];
        exitSeen = false;
    }

    /** Asserts exit code 0 for an {@code exec} that no {@code exit} directive followed. */
    private void assertDefaultExitCode() {
        if (!exitSeen) {
            assertThat(lastInvocation.exit())
                    .as("exit code of the last exec: %s", lastInvocation)
                    .isZero();
        }
    }

    private void assertOutput(String actual, String file) {
        String text = actual.replace(work.toString(), "$WORK");
        if (file.equals("-")) {
            assertThat(text).isEmpty();
        } else if (!text.equals(archivedFile(file))) {
            if (mode == Mode.REWRITE) {
                rewritten.put(file, text);
            } else {
                assertThat(text).isEqualTo(archivedFile(file));
            }
        }
    }

    private static void replace(Path file, String old, String next) throws IOException {
        String text = Files.readString(file);
        assertThat(text.split(Pattern.quote(old), -1))
                .as("occurrences of `%s`", old)
                .hasSize(2);
        Files.writeString(file, text.replace(old, next));
    }

    private SortedMap<String, String> snapshotTree(Path directory) throws IOException {
        var tree = new TreeMap<String, String>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String state =
                        Files.getLastModifiedTime(file) + " " + HexFormat.of().formatHex(Files.readAllBytes(file));
                tree.put(directory.relativize(file) + "\n", state);
            }
        }
        return tree;
    }

    private String archivedFile(String name) {
        String text = rewritten.getOrDefault(name, archive.files().get(name));
        return text == null && mode == Mode.REWRITE ? "" : Objects.requireNonNull(text, name);
    }

    private Path pathArgument(List<String> words) {
        return Path.of(expandVariables(words.get(1)));
    }

    private String expandVariables(String word) {
        return word.replace("$WORK", work.toString()).replace("$ID", id);
    }

    private static String readPlanId(Path plan) throws IOException {
        Matcher matcher = ID.matcher(Files.readString(plan));
        assertThat(matcher.find()).isTrue();
        return matcher.group(1);
    }

    private static List<String> splitWords(String line) {
        var words = new ArrayList<String>();
        Matcher matcher = WORD.matcher(line);
        while (matcher.find()) {
            words.add(matcher.group(1) == null ? matcher.group(2) : matcher.group(1));
        }
        return words;
    }
}
