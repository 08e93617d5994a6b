package io.stretchc.compiler.compile;

/**
 * A compiled file.
 *
 * @param path its path below the output directory, separated by {@code /}
 */
public record ConfigFile(String path, String text) {}
