package io.stretchc.cli.common;

/**
 * Implements {@code --verbose}.
 *
 * <p>slf4j-simple reads the level of a logger once, when the logger is created. So a class that is initialised before
 * the command runs must not have a static logger: the commands, their options and converters, and the console with its
 * components. {@code VerboseIT} checks this.
 */
public final class DebugLogging {
    public static final String OPTION = "--verbose";

    /** Covers only stretchc's own loggers, since libraries may log credentials and payloads. */
    private static final String LEVEL_PROPERTY = "org.slf4j.simpleLogger.log.io.stretchc";

    private DebugLogging() {}

    public static void enable() {
        System.setProperty(LEVEL_PROPERTY, "debug");
    }
}
