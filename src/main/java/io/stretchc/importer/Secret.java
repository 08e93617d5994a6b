package io.stretchc.importer;

import org.jspecify.annotations.Nullable;

/**
 * A secret of the configurations from which a topology is made.
 *
 * @param setting the setting that has it in a file of its own; null if configurations refer to it as a variable
 * @param place where the value stands
 * @param outside whether the servers have it in their environment now
 */
public record Secret(@Nullable String setting, String value, String place, boolean outside) {
    @Override
    public String toString() {
        return "the secret of " + place;
    }
}
