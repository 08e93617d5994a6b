package io.stretchc.recovery.plan;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.platform.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * Something that the operator must know before approving a plan. Programs act on the kind; a {@link Plan} stores only
 * the text.
 */
public record PlanWarning(WarningKind kind, String text) {
    /** Creates a warning from a template, which is filled in by {@link Messages#format}. */
    @FormatMethod
    public static PlanWarning of(WarningKind kind, @FormatString String template, @Nullable Object... values) {
        return new PlanWarning(kind, Messages.format(template, values));
    }
}
