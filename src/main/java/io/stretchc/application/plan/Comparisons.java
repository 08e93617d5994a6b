package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Resources;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.compiler.compile.ConfigCompiler;

/** The comparison of topologies with the templates and tables of this program. */
public final class Comparisons {
    private Comparisons() {}

    public static TopologyComparison of(Console console) {
        return new TopologyComparison(
                new ConfigCompiler(Resources.templates()),
                Resources.reloads(),
                RecoveryPreviews::survival,
                console.environment()::get);
    }
}
