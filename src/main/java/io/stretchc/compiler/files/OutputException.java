package io.stretchc.compiler.files;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;

/** The output directory cannot be used. The message says why, and the fix says what to do. */
public final class OutputException extends Exception {
    private final Code code;
    private final String fix;

    private OutputException(Code code, String[] text) {
        super(text[0]);
        this.code = code;
        this.fix = text[1];
    }

    /** A fault of this kind; the text is like that of a {@link Diagnostic}. */
    @FormatMethod
    public static OutputException of(Code code, @FormatString String text, Object... values) {
        return new OutputException(code, Messages.text(text, values).split("\n\n", 2));
    }

    /** The instruction what to do. */
    public String fix() {
        return fix;
    }

    /** The kind of the fault. */
    public Code code() {
        return code;
    }
}
