package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;
import org.jspecify.annotations.Nullable;

/** The name of an account. */
public record AccountName(@JsonValue String text) {
    /** The account of clients that are in no other one. */
    public static final AccountName GLOBAL = new AccountName("$G");

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof AccountName o && text.equals(o.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
