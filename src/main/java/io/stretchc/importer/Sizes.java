package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfNumbers;
import java.util.List;

/** Chooses how to write a number of bytes in the topology. */
final class Sizes {
    private Sizes() {}

    /** Returns the shortest exact form: a string with a binary or decimal unit, or the number itself if none fits. */
    static Object abbreviate(long bytes) {
        if (bytes <= 0) {
            return bytes;
        }
        String binary = ConfNumbers.formatSize(bytes);
        String decimal = ConfNumbers.formatInLargestUnit(
                bytes, List.of(1000, 1000, 1000, 1000), List.of("", "K", "M", "G", "T"));
        String shorter = decimal.length() < binary.length() ? decimal : binary;
        boolean hasUnit = !Character.isDigit(shorter.charAt(shorter.length() - 1));
        return hasUnit ? shorter : (Object) bytes;
    }
}
