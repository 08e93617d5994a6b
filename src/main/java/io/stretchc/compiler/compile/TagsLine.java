package io.stretchc.compiler.compile;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Edits the {@code server_tags} line of a compiled configuration, to give a server temporary tags. */
public final class TagsLine {
    /** The tags directly follow the name of the server. */
    private static final Pattern NAME_AND_TAGS = Pattern.compile("(?m)^(server_name: .*)(\\nserver_tags: .*)?$");

    private TagsLine() {}

    /** Replaces the tags and nothing else; returns empty if the text is not a compiled configuration. */
    public static Optional<String> withTags(String configuration, List<String> tags) {
        Matcher matcher = NAME_AND_TAGS.matcher(configuration);
        String line = "\nserver_tags: " + ConfText.quoted(tags);
        return matcher.find()
                ? Optional.of(
                        configuration.substring(0, matcher.end(1)) + line + configuration.substring(matcher.end()))
                : Optional.empty();
    }

    /** Returns a compiled configuration with the tags of another one; unchanged if either has no line for them. */
    public static String withTagsOf(String configuration, String other) {
        Matcher own = NAME_AND_TAGS.matcher(configuration);
        Matcher theirs = NAME_AND_TAGS.matcher(other);
        return own.find() && theirs.find() && theirs.group(2) != null
                ? configuration.substring(0, own.end(1)) + theirs.group(2) + configuration.substring(own.end())
                : configuration;
    }

    /** Returns a configuration that includes another one, with a last line that overrides the included tags. */
    public static String overrideTags(String configuration, List<String> tags) {
        return configuration.replaceAll("(?m)^server_tags: .*\\n", "") + "server_tags: " + ConfText.quoted(tags) + "\n";
    }
}
