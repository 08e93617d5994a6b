package io.stretchc.render;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Messages;
import org.jspecify.annotations.Nullable;

/** A text that grows line by line. */
public final class TextLines {
    private final StringBuilder text = new StringBuilder();

    /** Adds a line with values in its places, as {@link Messages#text} puts them there. Blanks at its beginning stay. */
    @FormatMethod
    public TextLines line(@FormatString String line, @Nullable Object... values) {
        int indent = line.length() - line.stripLeading().length();
        return add(line.substring(0, indent) + Messages.text(line, values) + "\n");
    }

    /** Adds a text that ends its lines itself. */
    public TextLines add(String lines) {
        text.append(lines);
        return this;
    }

    /** Says how many things a list leaves out, if any. */
    TextLines more(String indent, int left) {
        return left <= 0 ? this : add(indent + "and " + left + " more; `--format json` lists all\n");
    }

    public void clear() {
        text.setLength(0);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
