package io.stretchc.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A part of a message that is either code or prose. */
record Fragment(
        @JsonProperty("text") String text,
        @JsonProperty("code") boolean isCode) {
    /** Code ends with as many backticks as it begins with; see {@link Messages#quoteVerbatim}. */
    private static final Pattern CODE = Pattern.compile("(?<!`)(`++)(.+?)(?<!`)\\1(?!`)");

    static Fragment prose(String text) {
        return new Fragment(text, /* isCode= */ false);
    }

    static Fragment code(String text) {
        return new Fragment(text, /* isCode= */ true);
    }

    /** Divides a message at its backticks, and escapes its control characters. Backticks without a partner are prose. */
    static List<Fragment> split(String message) {
        String line = Messages.escapeControls(message);
        var fragments = new ArrayList<Fragment>();
        int position = 0;
        for (Matcher code = CODE.matcher(line); code.find(); position = code.end()) {
            fragments.add(prose(line.substring(position, code.start())));
            fragments.add(code(withoutPadding(code.group(2))));
        }
        fragments.add(prose(line.substring(position)));
        fragments.removeIf(fragment -> fragment.text().isEmpty());
        return fragments;
    }

    private static String withoutPadding(String code) {
        boolean isPadded = code.startsWith(" ") && code.endsWith(" ") && (code.startsWith(" `") || code.endsWith("` "));
        return isPadded ? code.substring(1, code.length() - 1) : code;
    }
}
