package io.stretchc.compiler.files;

import java.util.List;

/**
 * A difference between the output directory and the compiled files.
 *
 * @param path the path below the cluster's directory
 * @param before the current content; empty if the file does not exist
 * @param after the new content; empty if the file is no longer compiled
 */
public record FileChange(String path, Kind kind, String before, String after) {
    boolean writesContent() {
        return kind == Kind.ADD || kind == Kind.CHANGE;
    }

    /**
     * Returns whether a server or client would read other settings. Comments, documentation and the manifest do not
     * count, because an upgrade of stretchc alone can change them.
     */
    public boolean affectsSettings() {
        return !path.endsWith(".md")
                && !path.equals(Manifest.FILE_NAME)
                && (kind != Kind.CHANGE || !hasSameSettings(before, after));
    }

    /** Returns whether two configurations differ at most in comments and empty lines. */
    public static boolean hasSameSettings(String first, String second) {
        return settingLines(first).equals(settingLines(second));
    }

    private static List<String> settingLines(String text) {
        return text.lines()
                .filter(l -> !l.isBlank() && !l.strip().startsWith("#"))
                .toList();
    }

    /** What happens to the file. */
    public enum Kind {
        ADD,
        CHANGE,
        REMOVE,
        /** The file is no longer compiled, but was edited by hand, so it is not removed. */
        KEEP
    }
}
