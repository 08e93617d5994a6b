package io.stretchc.binary;

import io.stretchc.platform.system.Directories;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A package source of this machine, as sources.list(5) defines it.
 *
 * @param uris mirrors of the same archive
 * @param signedBy key ring files, or an inline key of several lines; empty if apt uses its trusted keys
 */
record AptSources(List<String> uris, List<String> suites, List<String> components, String signedBy) {
    private static final Pattern ONE_LINE_ENTRY =
            Pattern.compile("(?m)^\\s*deb\\s+(?:\\[([^]\n]*)]\\s+)?([^\\s#]+)\\s+([^\\s#]+)[^\\S\n]*([^#\n]*)");
    private static final Pattern SIGNED_BY = Pattern.compile("(?:^|\\s)signed-by=(\\S+)", Pattern.CASE_INSENSITIVE);

    /** Reads {@code sources.list} and {@code sources.list.d} in apt's directory. Skips files that cannot be read. */
    static List<AptSources> read(Path aptDirectory) {
        var entries = new ArrayList<AptSources>(parseOneLineFormat(readOrEmpty(aptDirectory.resolve("sources.list"))));
        for (Path file : Directories.list(aptDirectory.resolve("sources.list.d"))) {
            String name = file.toString();
            if (name.endsWith(".list")) {
                entries.addAll(parseOneLineFormat(readOrEmpty(file)));
            } else if (name.endsWith(".sources")) {
                entries.addAll(parseDeb822(readOrEmpty(file)));
            }
        }
        return entries;
    }

    private static String readOrEmpty(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Reads {@code deb [signed-by=FILE] URI SUITE COMPONENT...}, one entry per line. */
    static List<AptSources> parseOneLineFormat(String text) {
        return ONE_LINE_ENTRY
                .matcher(text)
                .results()
                .map(entry -> {
                    Matcher signed = SIGNED_BY.matcher(Objects.requireNonNullElse(entry.group(1), ""));
                    String keys = signed.find() ? signed.group(1).replace(',', ' ') : "";
                    return new AptSources(
                            List.of(entry.group(2)), List.of(entry.group(3)), splitWords(entry.group(4)), keys);
                })
                .toList();
    }

    /** Reads stanzas of {@code Field: value} lines, separated by empty lines. */
    static List<AptSources> parseDeb822(String text) {
        return Stream.of(text.replaceAll("(?m)^#.*\n", "").split("\n\\s*\n", -1))
                .filter(s -> splitWords(field(s, "Types")).contains("deb")
                        && !field(s, "Enabled").matches("(?i)no|false|off|0|without|disable"))
                .map(s -> new AptSources(
                        splitWords(field(s, "URIs")),
                        splitWords(field(s, "Suites")),
                        splitWords(field(s, "Components")),
                        field(s, "Signed-By")))
                .filter(e -> !e.uris.isEmpty())
                .toList();
    }

    /** Returns the value of a field. A line that begins with a blank continues the previous line. */
    private static String field(String stanza, String name) {
        Matcher value =
                Pattern.compile("(?im)^" + name + ":[ \t]*(.*(?:\n[ \t].*)*)").matcher(stanza);
        return value.find() ? value.group(1).stripTrailing() : "";
    }

    private static List<String> splitWords(String text) {
        return Stream.of(text.strip().split("\\s+")).filter(w -> !w.isEmpty()).toList();
    }

    /** Returns the source that is most likely to be Debian's own archive. */
    static Optional<AptSources> findDebianArchive(List<AptSources> all) {
        return all.stream()
                .filter(e -> e.debianScore() > 0)
                .sorted(Comparator.comparingInt(AptSources::debianScore).reversed())
                .findFirst();
    }

    /**
     * Rates from 0 to 3 how likely this source is Debian's own archive, and not that of another vendor. The key ring is
     * the best evidence, then the path. The host name is none, because a mirror can have any.
     */
    private int debianScore() {
        boolean hasMainPackages = uris.stream().anyMatch(u -> !u.startsWith("cdrom:"))
                && components.contains("main")
                && suites.stream().anyMatch(s -> !s.contains("-security") && !s.contains("/"));
        if (!hasMainPackages) {
            return 0;
        }
        if (signedBy.contains("debian-archive")) {
            return 3;
        }
        String path = uris.get(0).toLowerCase(Locale.ROOT).replaceFirst("^[^/]*//[^/]*", "");
        if (path.matches(".*/debian/*")) {
            return 2;
        }
        return path.contains("debian") && !path.contains("security") ? 1 : 0;
    }
}
