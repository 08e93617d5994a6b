package io.stretchc.compiler.compile;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.conf.Numbers;
import io.stretchc.language.diag.Messages;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A difference between two compiled configurations of a server.
 *
 * @param name the setting as the configuration has it, such as {@code accounts.SHOP.jetstream.max_file}
 * @param kind the same with {@code *} for each name that a user chose: {@code accounts.*.jetstream.max_file}
 * @param before the old value, of a list only what is no longer in it; empty if there was none, or if it is a block
 * @param after the new value, of a list only what is new in it; empty if there is none, or if it is a block
 */
public record SettingChange(
        @JsonProperty("name") String name,
        @JsonProperty("kind") String kind,
        @JsonProperty("change") How how,
        @JsonProperty("before") String before,
        @JsonProperty("after") String after) {
    private static final Pattern NUMBER = Pattern.compile("[1-9]\\d{0,17}");
    private static final Pattern SIZE =
            Pattern.compile("(max_(memory|file)(_store)?|max_payload|max_pending|max_bytes|max_msg_size)$");
    private static final Pattern TIME = Pattern.compile("(max_age|duplicate_window)$");

    /** The change of a setting in whose name no user has a part. */
    public static SettingChange changed(String name, String before, String after) {
        return new SettingChange(name, name, How.CHANGED, before, after);
    }

    /** One of the values as a topology has it: a size or a time in its greatest whole unit. */
    public String written(String value) {
        boolean number = NUMBER.matcher(value).matches();
        if (number && SIZE.matcher(name).find()) {
            return Numbers.size(Long.parseLong(value));
        }
        if (number && TIME.matcher(name).find()) {
            return Numbers.inUnits(
                    Long.parseLong(value),
                    List.of(1_000_000, 1000, 60, 60, 24),
                    List.of("ns", "ms", "s", "m", "h", "d"));
        }
        return value;
    }

    /** What became of it, in words, such as {@code `max_payload` is new: `2MB`}. */
    public String told() {
        String setting = Messages.of(name);
        String old = quoted(written(before));
        String now = quoted(written(after));
        return switch (how) {
            case ADDED -> setting + " is new" + (now.isEmpty() ? "" : ": " + now);
            case REMOVED -> setting + " is gone" + (old.isEmpty() ? "" : ": " + old);
            case RAISED, LOWERED, CHANGED ->
                old.isEmpty() && now.isEmpty()
                        ? setting + " is in another order"
                        : setting
                                + (old.isEmpty()
                                        ? " gets " + now
                                        : now.isEmpty() ? " loses " + old : " " + old + " → " + now);
        };
    }

    private static String quoted(String value) {
        return value.isEmpty() ? "" : Messages.of(value);
    }

    /** What became of a setting. */
    public enum How {
        @JsonProperty("added")
        ADDED,
        @JsonProperty("removed")
        REMOVED,
        /** A number that is greater now. */
        @JsonProperty("raised")
        RAISED,
        /** A number that is smaller now. */
        @JsonProperty("lowered")
        LOWERED,
        @JsonProperty("changed")
        CHANGED;

        /** It in a sentence. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
