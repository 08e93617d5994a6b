package io.stretchc.platform.template;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;

/** Reads the templates and tables that are packaged as resources. */
public final class PackagedText {
    private PackagedText() {}

    /** Reads a resource by its path below {@code io/stretchc}. */
    public static String read(String name) {
        try (InputStream in = PackagedText.class.getResourceAsStream("/io/stretchc/" + name)) {
            if (in == null) {
                throw new IllegalStateException("the packaged file " + name + " is missing");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads a table without its comments and empty lines. */
    public static String readTable(String name) {
        return read(name)
                .lines()
                .filter(l -> !l.isEmpty() && !l.startsWith("#"))
                .collect(Collectors.joining("\n"));
    }
}
