package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;

/** The name of a NATS account. */
public record AccountName(@JsonValue String text) {
    /** The default account, for clients that belong to no other. */
    public static final AccountName GLOBAL = new AccountName("$G");

    @Override
    public String toString() {
        return text;
    }
}
