package io.stretchc.application.session;

import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.change.survival.SiteLossTables;
import io.stretchc.compiler.compile.ConfigCompiler;

/**
 * Creates a {@link TopologyComparison} with the packaged templates and reload table, and this process's environment.
 */
public final class Comparisons {
    private Comparisons() {}

    public static TopologyComparison of(Console console) {
        return new TopologyComparison(
                new ConfigCompiler(Resources.templates()),
                Resources.reloads(),
                SiteLossTables::ofDeclared,
                console.environment()::get);
    }
}
