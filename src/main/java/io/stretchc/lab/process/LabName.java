package io.stretchc.lab.process;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Optional;
import java.util.regex.Pattern;

/** The name of a lab on this machine, which is also the name of its directory. */
public record LabName(@JsonValue String text) implements Comparable<LabName> {
    private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9_.-]{0,63}");
    private static final Pattern INVALID_CHARACTER = Pattern.compile("[^A-Za-z0-9_.-]");
    private static final int MAX_LENGTH = 64;

    /** Parses a name; empty if it is not valid. */
    public static Optional<LabName> parse(String text) {
        return VALID_NAME.matcher(text).matches() ? Optional.of(new LabName(text)) : Optional.empty();
    }

    /** Returns the default name of a cluster's lab. */
    public static LabName ofCluster(String cluster) {
        String name = INVALID_CHARACTER.matcher(cluster).replaceAll("_");
        String bounded = name.substring(0, Math.min(MAX_LENGTH, name.length()));
        return new LabName(bounded.isEmpty() ? "_" : bounded.replaceFirst("^\\.", "_"));
    }

    @Override
    public int compareTo(LabName other) {
        return text.compareTo(other.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
