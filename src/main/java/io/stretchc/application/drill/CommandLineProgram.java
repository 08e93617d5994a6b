package io.stretchc.application.drill;

import io.stretchc.application.session.Console;
import java.util.function.ToIntBiFunction;

/**
 * This program as a person runs it, so that a drill rehearses the commands that people type during an incident.
 *
 * @param mainClass the class whose {@code main} runs a command line in a process of its own
 * @param inProcess runs a command line in this process and returns its exit code
 */
public record CommandLineProgram(Class<?> mainClass, ToIntBiFunction<Console, String[]> inProcess) {}
