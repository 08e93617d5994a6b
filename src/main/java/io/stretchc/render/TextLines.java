package io.stretchc.render;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.platform.text.Messages;
import org.jspecify.annotations.Nullable;

/** Builds a text line by line. */
public final class TextLines {
    private final StringBuilder text = new StringBuilder();

    /** Adds a line that is formatted by {@link Messages#format}. */
    @FormatMethod
    public TextLines addLine(@FormatString String format, @Nullable Object... values) {
        return add(Messages.format(format, values) + "\n");
    }

    /** Adds text as it is, without a line break. */
    public TextLines add(String lines) {
        text.append(lines);
        return this;
    }

    /** Adds a line that says how many entries a list omits. Does nothing unless the number is positive. */
    public void addOmittedCount(String indent, int omitted) {
        if (omitted > 0) {
            add(indent + "and " + omitted + " more; `--format json` lists all\n");
        }
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
