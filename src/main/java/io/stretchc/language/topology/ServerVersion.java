package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A nats-server version. */
public record ServerVersion(int major, int minor, int patch) implements Comparable<ServerVersion> {
    /** Stands for a version that could not be read. */
    public static final ServerVersion UNREADABLE = new ServerVersion(0, 0, 0);

    private static final Pattern FORM = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})(?:\\.(\\d{1,4}))?");

    /** Reads {@code 2.10.27}; {@code 2.10} means the first release of that line. */
    public static Optional<ServerVersion> parse(String text) {
        Matcher m = FORM.matcher(text);
        if (!m.matches()) {
            return Optional.empty();
        }
        int patch = m.group(3) == null ? 0 : Integer.parseInt(m.group(3));
        return Optional.of(new ServerVersion(Integer.parseInt(m.group(1)), Integer.parseInt(m.group(2)), patch));
    }

    @Override
    public int compareTo(ServerVersion other) {
        int line = major == other.major ? Integer.compare(minor, other.minor) : Integer.compare(major, other.major);
        return line == 0 ? Integer.compare(patch, other.patch) : line;
    }

    @Override
    @JsonValue
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
