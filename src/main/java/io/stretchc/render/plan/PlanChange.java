package io.stretchc.render.plan;

import io.stretchc.language.topology.ServerName;
import io.stretchc.render.Screen;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a plan does to one server, stream or leader. Names are not escaped.
 *
 * @param subject the object with its type, such as {@code stream APP/foo}
 * @param details one entry for each operation or setting, with the old and the new value if the plan records both
 * @param server the declared server that gets a new configuration; null for any other change
 */
public record PlanChange(
        Kind kind,
        String subject,
        List<String> details,
        @Nullable ServerName server) {
    PlanChange(Kind kind, String subject, List<String> details) {
        this(kind, subject, details, null);
    }

    /** The kinds of change, in the order in which they are listed. */
    public enum Kind {
        ADD("+", Screen.Colour.GREEN),
        CHANGE("~", Screen.Colour.YELLOW),
        RESTART("~", Screen.Colour.YELLOW),
        MOVE_LEADER("~", Screen.Colour.YELLOW),
        /** The object is deleted and created again, so it counts as both. */
        REPLACE("-/+", Screen.Colour.RED),
        DELETE("-", Screen.Colour.RED);

        private final String symbol;
        private final Screen.Colour colour;

        Kind(String symbol, Screen.Colour colour) {
            this.symbol = symbol;
            this.colour = colour;
        }

        public String symbol() {
            return symbol;
        }

        public Screen.Colour colour() {
            return colour;
        }
    }
}
