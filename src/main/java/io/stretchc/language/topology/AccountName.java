package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;

/** The name of an account. */
public record AccountName(@JsonValue String text) {
    /** The account of clients that are in no other one. */
    public static final AccountName GLOBAL = new AccountName("$G");

    @Override
    public String toString() {
        return text;
    }
}
