package io.stretchc.recovery.run;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Step;
import java.util.Collection;

/** Names steps and servers in the output of {@code apply}. */
public final class StepLabels {
    private StepLabels() {}

    /** Returns the title of a step. It has names from the plan file, so it is sanitized. */
    public static String title(Step step) {
        return Messages.sanitizeSentence(step.action().title());
    }

    /** Returns the id and the title, for an error: the id finds the step in the plan and in the journal. */
    public static String idAndTitle(Step step) {
        return Messages.quote(step.id()) + " (" + title(step) + ")";
    }

    /** Returns "server `a`" or "servers `a`, `b`". */
    public static String servers(Collection<ServerName> names) {
        return (names.size() == 1 ? "server " : "servers ") + Messages.quoteAll(names);
    }
}
