package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import java.util.function.ToIntBiFunction;

/**
 * The entry points of stretchc itself. Drills use the real command line, so that they test the commands that operators
 * run during an incident.
 *
 * @param mainClass the class whose {@code main} method runs a command line in a new process
 * @param inProcess runs a command line in this process and returns its exit code
 */
public record CommandLineProgram(Class<?> mainClass, ToIntBiFunction<Console, String[]> inProcess) {}
