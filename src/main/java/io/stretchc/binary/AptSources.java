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
 * A package source of this machine, as apt reads it (sources.list(5)).
 *
 * @param uris mirrors of the same archive
 * @param signedBy the key rings as written: key ring files, or a whole key over several lines; empty when apt uses
 *     its trusted keys
 */
record AptSources(List<String> uris, List<String> suites, List<String> components, String signedBy) {
    private static final Pattern LINE =
            Pattern.compile("(?m)^\\s*deb\\s+(?:\\[([^]\n]*)]\\s+)?([^\\s#]+)\\s+([^\\s#]+)[^\\S\n]*([^#\n]*)");
    private static final Pattern SIGNED_BY = Pattern.compile("(?:^|\\s)signed-by=(\\S+)", Pattern.CASE_INSENSITIVE);

    /** Reads {@code sources.list} and {@code sources.list.d} in apt's directory. Skips files that cannot be read. */
    static List<AptSources> read(Path apt) {
        var entries = new ArrayList<AptSources>(oneLine(text(apt.resolve("sources.list"))));
        for (Path part : Directories.list(apt.resolve("sources.list.d"))) {
            String name = part.toString();
            entries.addAll(
                    name.endsWith(".list")
                            ? oneLine(text(part))
                            : name.endsWith(".sources") ? deb822(text(part)) : List.of());
        }
        return entries;
    }

    private static String text(Path file) {
        try {
            return Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            return "";
        }
    }

    /** Reads {@code deb [signed-by=FILE] URI SUITE COMPONENT...}, one entry per line. */
    static List<AptSources> oneLine(String text) {
        return LINE.matcher(text)
                .results()
                .map(m -> {
                    Matcher signed = SIGNED_BY.matcher(Objects.requireNonNullElse(m.group(1), ""));
                    String keys = signed.find() ? signed.group(1).replace(',', ' ') : "";
                    return new AptSources(List.of(m.group(2)), List.of(m.group(3)), words(m.group(4)), keys);
                })
                .toList();
    }

    /** Reads stanzas of {@code Field: value} lines, separated by empty lines. */
    static List<AptSources> deb822(String text) {
        return Stream.of(text.replaceAll("(?m)^#.*\n", "").split("\n\\s*\n", -1))
                .filter(s -> words(field(s, "Types")).contains("deb")
                        && !field(s, "Enabled").matches("(?i)no|false|off|0|without|disable"))
                .map(s -> new AptSources(
                        words(field(s, "URIs")),
                        words(field(s, "Suites")),
                        words(field(s, "Components")),
                        field(s, "Signed-By")))
                .filter(e -> !e.uris.isEmpty())
                .toList();
    }

    /** The value of a field; a line that begins with a blank continues the line before it. */
    private static String field(String stanza, String name) {
        Matcher value =
                Pattern.compile("(?im)^" + name + ":[ \t]*(.*(?:\n[ \t].*)*)").matcher(stanza);
        return value.find() ? value.group(1).stripTrailing() : "";
    }

    private static List<String> words(String text) {
        return Stream.of(text.strip().split("\\s+")).filter(w -> !w.isEmpty()).toList();
    }

    /** Returns the source that is most certainly Debian's archive. */
    static Optional<AptSources> debian(List<AptSources> all) {
        return all.stream()
                .filter(e -> e.likeness() > 0)
                .sorted(Comparator.comparingInt(AptSources::likeness).reversed())
                .findFirst();
    }

    /**
     * Rates how certain it is that this source is Debian's own archive and not another vendor's; 0 when it is not.
     * The key ring is the best sign, then the path. The host name says nothing, since a mirror can have any.
     */
    private int likeness() {
        boolean packages = uris.stream().anyMatch(u -> !u.startsWith("cdrom:"))
                && components.contains("main")
                && suites.stream().anyMatch(s -> !s.contains("-security") && !s.contains("/"));
        if (!packages) {
            return 0;
        }
        if (signedBy.contains("debian-archive")) {
            return 3;
        }
        String path = uris.get(0).toLowerCase(Locale.ROOT).replaceFirst("^[^/]*//[^/]*", "");
        return path.matches(".*/debian/*") ? 2 : path.contains("debian") && !path.contains("security") ? 1 : 0;
    }
}
