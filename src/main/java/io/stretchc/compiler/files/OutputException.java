package io.stretchc.compiler.files;

import io.stretchc.language.diag.Code;

/** Thrown if the output directory cannot be used. It carries a diagnostic code and a remedy. */
public final class OutputException extends Exception {
    private final Code code;
    private final String remedy;

    public OutputException(Code code, String message, String remedy) {
        super(message);
        this.code = code;
        this.remedy = remedy;
    }

    /** Returns what the user should do. */
    public String remedy() {
        return remedy;
    }

    public Code code() {
        return code;
    }
}
