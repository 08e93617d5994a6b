package io.stretchc.compiler.files;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;

/** Thrown if the output directory cannot be used. It carries a diagnostic code and a remedy. */
public final class OutputException extends Exception {
    private final Code code;
    private final String fix;

    public OutputException(Code code, String message, String remedy) {
        super(message);
        this.code = code;
        this.fix = remedy;
    }

    // REMOVE: new OutputException(code, message, remedy)
    @FormatMethod
    public static OutputException of(Code code, @FormatString String text, Object... values) {
        String[] paragraphs = Messages.text(text, values).split("\n\n", 2);
        return new OutputException(code, paragraphs[0], paragraphs[1]);
    }

    /** Returns what the user should do. */
    public String fix() {
        return fix;
    }

    public Code code() {
        return code;
    }
}
