package io.stretchc.compiler.conf;

/** Reads the value of an environment variable as nats-server does. */
public final class VariableText {
    private VariableText() {}

    /** nats-server parses a variable as a configuration value, so quotes around it are not part of the text. */
    public static String of(String value) {
        try {
            return ConfReader.standalone().read("", "value: " + value).get("value") instanceof String text
                    ? text
                    : value;
        } catch (ConfException e) {
            return value; // The server reports that.
        }
    }
}
