package io.stretchc.importer.deployment;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The environment variables of a deployed server, as far as its deployment files tell. Later ones override. */
final class ServerEnvironment {
    static final String HOSTNAME = "HOSTNAME";

    private final Map<String, String> values = new HashMap<>();
    private boolean isComplete = true;

    /** Sets a variable, whose value may contain {@link UnknownText}. */
    void set(String name, String value) {
        values.put(name, value);
    }

    void setAll(Map<String, String> variables) {
        values.putAll(variables);
    }

    void setUnknown(String name) {
        values.put(name, UnknownText.of(name));
    }

    /** Accounts for a source of variables that is not available, and may override any earlier one. */
    void addUnknownSource() {
        values.replaceAll((name, value) -> name.equals(HOSTNAME) ? value : UnknownText.of(name));
        isComplete = false;
    }

    /** Returns a variable for use in another value: null if it is not set, {@link UnknownText} if that is unknown. */
    @Nullable
    String get(String name) {
        return isComplete ? values.get(name) : values.getOrDefault(name, UnknownText.of(name));
    }

    /**
     * Returns the value that the server reads, or null. The user can supply one that the files leave open through the
     * environment of this process, but a server does not inherit any other variable from there.
     */
    @Nullable
    String resolve(String name, ReadContext context) {
        String value = get(name);
        if (value == null || !UnknownText.isIn(value)) {
            return value;
        }
        return name.equals(HOSTNAME) ? null : context.useShellVariable(name);
    }
}
