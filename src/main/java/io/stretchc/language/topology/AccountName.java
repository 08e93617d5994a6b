package io.stretchc.language.topology;

import com.fasterxml.jackson.annotation.JsonValue;

/** The name of a NATS account. */
public record AccountName(@JsonValue String text) {
    /** The default account, for clients that belong to no other. */
    public static final AccountName GLOBAL = new AccountName("$G");

    /** The system account of a server whose configuration names none. */
    public static final AccountName DEFAULT_SYSTEM = new AccountName("$SYS");

    /** Returns whether nats-server creates an account of this name by itself. */
    public static boolean isBuiltIn(String name) {
        return name.equals(GLOBAL.text) || name.equals(DEFAULT_SYSTEM.text);
    }

    @Override
    public String toString() {
        return text;
    }
}
