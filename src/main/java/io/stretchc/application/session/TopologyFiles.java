package io.stretchc.application.session;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Result;
import io.stretchc.language.syntax.Inheritance;
import io.stretchc.language.syntax.SourceDocument;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.YamlReader;
import io.stretchc.language.syntax.YamlWriter;
import java.io.File;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A topology file with the bases that it extends.
 *
 * @param texts the file that was named, and then each base, as far as they were found
 * @param merged the one document that they amount to
 */
public record TopologyFiles(List<SourceText> texts, Result<SourceDocument> merged) {
    private static final int MAX_BASES = 8;

    /** Findings show lines of a base, so a topology cannot name just any file. A colon would begin a URL or a revision. */
    private static final Pattern BASE_PATH =
            Pattern.compile("(?i)[^/\\\\:~\\p{Cntrl}][^\\\\:\\p{Cntrl}]*\\.(ya?ml|json)");

    /** Reads any name that {@link SourceText#read} accepts. The bases of a Git revision come from that revision. */
    public static TopologyFiles read(String name, InputStream standardInput) {
        var texts = new ArrayList<SourceText>();
        Result<SourceDocument> merged = readWithBases(SourceText.read(name, standardInput), texts);
        return new TopologyFiles(List.copyOf(texts), merged);
    }

    public SourceText named() {
        return texts.get(0);
    }

    public List<SourceText> bases() {
        return texts.subList(1, texts.size());
    }

    /** Returns the text of a single file with the same content, which can be kept in another directory. */
    public Optional<String> toSingleText() {
        return bases().isEmpty()
                ? Optional.ofNullable(named().text())
                : Optional.ofNullable(merged.value()).map(YamlWriter::write);
    }

    private static Result<SourceDocument> readWithBases(SourceText source, List<SourceText> texts) {
        texts.add(source);
        String text = source.text();
        Result<SourceDocument> own =
                text == null ? new Result<>(null, source.diagnostics()) : YamlReader.read(source.name(), text);
        SourceDocument document = own.value();
        SourceNode reference =
                document == null ? null : Inheritance.findReference(document).orElse(null);
        if (document == null || reference == null) {
            return own;
        }

        Result<SourceDocument> base = readBase(source.name(), reference, texts);
        SourceDocument inherited = base.value();
        Result<SourceDocument> merged =
                inherited == null ? new Result<>(null, List.of()) : Inheritance.merge(inherited, document);
        return new Result<>(
                merged.value(),
                Stream.of(own, base, merged)
                        .flatMap(result -> result.diagnostics().stream())
                        .toList());
    }

    private static Result<SourceDocument> readBase(String file, SourceNode reference, List<SourceText> texts) {
        if (!(reference instanceof SourceNode.Scalar path
                && BASE_PATH.matcher(path.text()).matches())) {
            return refuse(file, reference, """
    `extends` must be the relative path of one YAML or JSON file.

    Write the path from this file's directory, with `/`, such as `extends: base/common.yaml`.""");
        }
        String name = resolveSibling(file, path.text());
        List<String> chain = texts.stream().map(SourceText::name).toList();
        if (chain.stream().anyMatch(earlier -> isSameFile(earlier, name))) {
            return refuse(file, reference, """
    These files extend one another in a cycle: %s -> %s.

    Move what they share to a file without `extends`.""", String.join(" -> ", chain), name);
        }
        if (chain.size() > MAX_BASES) {
            return refuse(file, reference, """
    `%s` has more than %s levels of bases.

    Merge some of these files: %s.""", chain.get(0), MAX_BASES, String.join(", ", chain));
        }

        SourceText source = SourceText.read(name, InputStream.nullInputStream());
        if (source.text() == null) {
            texts.add(source);
            return refuse(file, reference, """
    The base of this topology is not available. %s

    Check the path, which starts in this file's directory.""", source.diagnostics().get(0).message());
        }
        Result<SourceDocument> base = readWithBases(source, texts);
        SourceDocument document = base.value();
        return document == null || document.root() instanceof SourceNode.Mapping
                ? base
                : refuse(file, reference, """
    The base `%s` is not a mapping.

    Extend a file that has keys of a topology.""", name);
    }

    /** Standard input has its bases in the working directory. */
    private static String resolveSibling(String file, String relativePath) {
        String path = GitFile.toWorkingTreePath(file);
        String sibling = Path.of(path)
                .resolveSibling(relativePath)
                .normalize()
                .toString()
                .replace(File.separatorChar, '/');
        // Git reads a path from the working directory if it begins with a dot, and otherwise from the top of the
        // repository.
        boolean needsDot = GitFile.isRevisionName(file) && path.startsWith("./");
        return file.substring(0, file.length() - path.length()) + (needsDot ? "./" : "") + sibling;
    }

    private static boolean isSameFile(String first, String second) {
        return absolutePathOf(first).equals(absolutePathOf(second));
    }

    private static Path absolutePathOf(String name) {
        return Path.of(GitFile.toWorkingTreePath(name)).toAbsolutePath().normalize();
    }

    @FormatMethod
    private static Result<SourceDocument> refuse(
            String file, SourceNode reference, @FormatString String text, Object... values) {
        return new Result<>(null, List.of(Diagnostic.of(Code.YM108, file, reference.span(), List.of(), text, values)));
    }
}
