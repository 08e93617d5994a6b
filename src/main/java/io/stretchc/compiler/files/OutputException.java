package io.stretchc.compiler.files;

import io.stretchc.language.diag.Code;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if the output directory cannot be used. It carries a diagnostic code and a remedy. */
public final class OutputException extends Exception {
    private final Code code;
    private final @Nullable Obstacle obstacle;
    private final String remedy;

    public OutputException(Code code, String message, String remedy) {
        super(message);
        this.code = code;
        this.obstacle = null;
        this.remedy = remedy;
    }

    OutputException(Obstacle obstacle, String message, String remedy) {
        super(message);
        this.code = Code.FS101;
        this.obstacle = obstacle;
        this.remedy = remedy;
    }

    /** The causes of {@link Code#FS101}. Each other code has only one. */
    public enum Obstacle {
        /** The manifest cannot be parsed. */
        DAMAGED_MANIFEST,
        /** A directory is a symbolic link. */
        SYMBOLIC_LINK,
        /** Something else is in the place of a directory. */
        NOT_A_DIRECTORY,
        /** A directory is in the place of a file. */
        DIRECTORY_IN_PLACE_OF_FILE,
        /** A pipe or a device is in the place of a file. */
        SPECIAL_FILE,
        /** A file or a directory may not be read or written. */
        ACCESS_DENIED,
        /** The file system reported another error. */
        IO_ERROR
    }

    /** Returns why the directory is unusable; empty for other codes than {@link Code#FS101}. */
    public Optional<Obstacle> obstacle() {
        return Optional.ofNullable(obstacle);
    }

    /** Returns what the user should do. */
    public String remedy() {
        return remedy;
    }

    public Code code() {
        return code;
    }
}
