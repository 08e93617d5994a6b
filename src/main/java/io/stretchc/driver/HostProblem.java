package io.stretchc.driver;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.language.diag.Issue;
import io.stretchc.language.diag.Severity;
import io.stretchc.platform.text.Messages;
import org.jspecify.annotations.Nullable;

/**
 * A finding of the preflight check.
 *
 * @param text the cause and the remedy, in sentences
 */
public record HostProblem(String host, Kind kind, String text) implements Issue {
    /** What was checked. */
    public enum Kind {
        ACCESS,
        NOT_MANAGED,
        FREE_SPACE,
        PORT_IN_USE,
        STORE_EMPTY,
        BINARY,
        VARIABLE,
        FILE,
        CERTIFICATE,
        /** {@code nats-server -t} rejects the configuration. */
        CONFIGURATION,
        /** The step would replace a secret that the plan does not list. */
        UNPLANNED_CHANGE,
        CLOCK,
        /** The boot check cannot work. */
        BOOT_CHECK,
        /** The pods start their servers without a boot check, because their template is from an earlier version. */
        NO_BOOT_CHECK,
        /** The host reaches no running server of another site. */
        PARTITION,
        /** A lost server is not fenced, and could take a returning one for evidence that it may start. */
        UNFENCED_NEIGHBOUR,
        /** A check has no result, because the host cannot provide the evidence. */
        NOT_CHECKED
    }

    @FormatMethod
    public static HostProblem of(String host, Kind kind, @FormatString String text, @Nullable Object... values) {
        return new HostProblem(host, kind, Messages.format(text, values));
    }

    /** It is an error if a step would fail, or do what it must not. */
    @Override
    public Severity severity() {
        return switch (kind) {
            case CLOCK, NO_BOOT_CHECK, PARTITION, UNFENCED_NEIGHBOUR, NOT_CHECKED -> Severity.WARNING;
            default -> Severity.ERROR;
        };
    }

    @Override
    public String subject() {
        return Messages.quote(host);
    }

    public boolean blocksApply() {
        return severity() == Severity.ERROR;
    }
}
