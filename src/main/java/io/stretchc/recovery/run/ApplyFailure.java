package io.stretchc.recovery.run;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * Ends a run of {@code apply}. The message states the cause and the remedy; the factory methods format it with {@link
 * Messages#format}.
 */
public final class ApplyFailure extends StretchcException {
    public ApplyFailure(Kind kind, String message) {
        super(kind, message);
    }

    /** The plan must not continue in the present state of the cluster. */
    @FormatMethod
    public static ApplyFailure refused(@FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.REFUSED, Messages.format(text, values));
    }

    /** The plan stopped part-way, and another run can resume it. */
    @FormatMethod
    public static ApplyFailure stopped(@FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.STOPPED, Messages.format(text, values));
    }

    /** An input file is invalid. */
    @FormatMethod
    public static ApplyFailure invalid(@FormatString String text, @Nullable Object... values) {
        return new ApplyFailure(Kind.INVALID, Messages.format(text, values));
    }
}
