package io.stretchc.render;

import java.util.List;
import java.util.Locale;

/** Formats sizes for display. */
public final class ByteSizes {
    private static final List<String> UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB");

    private ByteSizes() {}

    /** Formats a size in decimal units, such as {@code 512 B} or {@code 1.5 MB}. */
    public static String format(long bytes) {
        int unit = 0;
        double value = bytes;
        while (value >= 1000 && unit < UNITS.size() - 1) {
            value /= 1000;
            unit++;
        }
        return unit == 0 ? bytes + " B" : String.format(Locale.ROOT, "%.1f %s", value, UNITS.get(unit));
    }
}
