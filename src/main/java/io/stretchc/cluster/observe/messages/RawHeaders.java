package io.stretchc.cluster.observe.messages;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The headers of a message as a server stores them. Each character stands for one byte, so that values in any encoding
 * stay as they are. Names are case-sensitive, as they are for nats-server.
 *
 * @param lines one for each header, without the line break
 */
public record RawHeaders(List<String> lines) {
    public static final RawHeaders NONE = new RawHeaders(List.of());

    private static final String VERSION_LINE = "NATS/1.0";
    private static final String LINE_BREAK = "\r\n";

    /** nats-server takes all other white space for a part of the value. */
    private static final Pattern LEADING_SPACES = Pattern.compile("^ +");

    public static RawHeaders parse(byte[] block) {
        return new RawHeaders(Stream.of(new String(block, StandardCharsets.ISO_8859_1).split(LINE_BREAK, -1))
                .skip(1)
                .filter(line -> !line.isEmpty())
                .toList());
    }

    /** Returns the header block, which is empty if there are no headers. */
    public byte[] toBytes() {
        String block = VERSION_LINE + LINE_BREAK + String.join(LINE_BREAK, lines) + LINE_BREAK + LINE_BREAK;
        return lines.isEmpty() ? new byte[0] : block.getBytes(StandardCharsets.ISO_8859_1);
    }

    public List<String> values(String name) {
        String start = name + ":";
        return lines.stream()
                .filter(line -> line.startsWith(start))
                .map(line ->
                        LEADING_SPACES.matcher(line.substring(start.length())).replaceFirst(""))
                .toList();
    }

    /** Returns the first value of a header, unless it is empty. */
    public Optional<String> find(String name) {
        return values(name).stream().findFirst().filter(value -> !value.isEmpty());
    }

    /** Returns these headers and a further one. */
    public RawHeaders plus(String name, String value) {
        return new RawHeaders(
                Stream.concat(lines.stream(), Stream.of(name + ": " + value)).toList());
    }

    public RawHeaders without(String name) {
        return withoutPrefix(name + ":");
    }

    /** Leaves out the headers that were conditions of the publication. A mirror drops them too. */
    public RawHeaders withoutConditions() {
        return withoutPrefix("Nats-Expected-").withoutPrefix("Nats-Batch-");
    }

    private RawHeaders withoutPrefix(String prefix) {
        return new RawHeaders(
                lines.stream().filter(line -> !line.startsWith(prefix)).toList());
    }
}
