package io.stretchc.application.importer;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.importer.deployment.InputFiles;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.system.UnicodeText;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads server configurations and deployment files from this machine, and remembers which ones others refer to. */
final class LocalFiles implements InputFiles {
    static final int MAX_FILE_BYTES = 16 * 1024 * 1024;
    private static final int MAX_DIRECTORY_DEPTH = 8;
    private static final Pattern CANDIDATE_NAME = Pattern.compile(".*\\.(conf|cfg|config|ya?ml|service)");

    /** In a copy of a mounted ConfigMap, the visible files are links into a directory whose name starts with two dots. */
    private static final String KUBELET_COPY = "(.*/)?\\.\\.\\d[^/]*/.*";

    /** The texts of the files that other files refer to, by their absolute paths. */
    private final Map<URI, String> referenced = new HashMap<>();

    @Override
    public @Nullable String read(String path) throws ConfException {
        if (!Files.isRegularFile(toPath(path))) {
            return null;
        }
        String text = referenced.get(absolute(path));
        if (text == null) {
            text = readText(path);
            referenced.put(absolute(path), text);
        }
        return text;
    }

    @Override
    public List<String> list(String directory) throws ConfException {
        Path path = toPath(directory);
        return Files.isDirectory(path) ? listFiles(path, CANDIDATE_NAME, 1) : List.of();
    }

    /** Returns whether another file includes this one, or refers to it. */
    boolean isReferenced(String file) {
        return referenced.containsKey(absolute(file));
    }

    /** Returns the files below a directory that may be configurations or deployment files, in sorted order. */
    static List<String> findCandidates(Path directory) throws ConfException {
        return findFiles(directory, CANDIDATE_NAME);
    }

    /** Returns the files below a directory whose paths match a pattern, in sorted order. */
    static List<String> findFiles(Path directory, Pattern name) throws ConfException {
        return listFiles(directory, name, MAX_DIRECTORY_DEPTH);
    }

    private static List<String> listFiles(Path directory, Pattern name, int depth) throws ConfException {
        try (Stream<Path> files = Files.walk(directory, depth)) {
            List<String> candidates = files.filter(Files::isRegularFile)
                    .filter(file -> !directory.relativize(file).toString().matches(KUBELET_COPY))
                    .map(Path::toString)
                    .filter(name.asMatchPredicate())
                    .limit(InputLimit.FILES.maximum() + 1L)
                    .sorted()
                    .toList();
            InputLimit.FILES.check(candidates.size(), directory.toString());
            return candidates;
        } catch (IOException | UncheckedIOException e) {
            throw new ConfException(directory.toString(), "cannot read the directory\n\nCheck its permissions.");
        }
    }

    /** Reads a file. YAML and {@code .env} may have a byte-order mark, as their tools accept one. */
    static String readText(String file) throws ConfException {
        byte[] bytes;
        try {
            bytes = InputFile.read(toPath(file), MAX_FILE_BYTES);
        } catch (InputFile.UnreadableException e) {
            throw new ConfException(file, "cannot read the file: " + e.reason());
        }
        UnicodeText content = UnicodeText.decode(bytes);
        if (file.matches("(?i).*\\.(ya?ml|env)")) {
            return content.text();
        }
        // Windows editors write these encodings, and nats-server cannot read them (2.9 to 2.15).
        if (content.lacksByteOrderMark() || !content.encoding().equals(StandardCharsets.UTF_8)) {
            throw unsupportedEncoding(file, content.encoding().name().startsWith("UTF-32") ? "UTF-32" : "UTF-16");
        }
        if (content.hasByteOrderMark()) {
            throw unsupportedEncoding(file, "UTF-8 with a byte-order mark (BOM)");
        }
        return content.text();
    }

    private static ConfException unsupportedEncoding(String file, String encoding) {
        return new ConfException(
                file,
                "nats-server cannot read files encoded as " + encoding
                        + "\n\nSave the file as UTF-8 without a byte-order mark (BOM), and run this command again.");
    }

    static Path toPath(String file) throws ConfException {
        try {
            return InputFile.path(file);
        } catch (InputFile.UnreadableException e) {
            throw new ConfException(file, "cannot read the file: " + e.reason());
        }
    }

    /** Identifies a file. Its name may come from a deployment file, and need not be a valid path. */
    static URI absolute(String file) {
        return new File(file).toURI().normalize();
    }
}
