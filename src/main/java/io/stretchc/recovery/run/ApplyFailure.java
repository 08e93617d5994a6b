package io.stretchc.recovery.run;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.StretchcException;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a plan cannot go on. The message is one or more sentences, and says what to do. Texts have places for values, as
 * for {@link Messages#text}.
 */
public final class ApplyFailure extends StretchcException {
    /** Creates a failure. */
    public ApplyFailure(Kind kind, String message) {
        super(kind, message);
    }

    /** As things are, the plan must not go on. */
    @FormatMethod
    public static ApplyFailure refused(@FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.REFUSED, Messages.text(text, values));
    }

    /** The plan stopped part-way; another run continues it. */
    @FormatMethod
    public static ApplyFailure stopped(@FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.STOPPED, Messages.text(text, values));
    }

    /** A file is not what it should be. */
    @FormatMethod
    public static ApplyFailure invalid(@FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.INVALID, Messages.text(text, values));
    }
}
