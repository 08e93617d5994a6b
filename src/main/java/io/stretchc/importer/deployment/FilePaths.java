package io.stretchc.importer.deployment;

import java.util.ArrayDeque;

/** Operations on paths as text. They also serve for paths inside containers, which this machine does not have. */
final class FilePaths {
    private FilePaths() {}

    /** Returns the directory with its trailing slash; empty for a bare name. */
    static String directoryOf(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    static String nameOf(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Resolves a path against a directory, unless it is absolute. */
    static String resolve(String directory, String path) {
        return normalize(path.startsWith("/") || directory.isEmpty() ? path : directory + "/" + path);
    }

    /** Removes {@code .}, resolvable {@code ..}, and repeated and trailing slashes. */
    static String normalize(String path) {
        var parts = new ArrayDeque<String>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..") && !parts.isEmpty() && !parts.getLast().equals("..")) {
                parts.removeLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        return (path.startsWith("/") ? "/" : "") + String.join("/", parts);
    }
}
