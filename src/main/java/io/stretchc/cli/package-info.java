/**
 * The entry point, the list of commands, and their help and error handling. The commands are in the packages below, by
 * subject. Each parses its options, calls the application layer, and turns the result into output and an exit code.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli;
