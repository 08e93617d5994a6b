package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.syntax.Diagnostics;

/** A group of related checks. It inspects the complete topology and adds its findings to the diagnostics. */
interface Rule {
    void check(ResolvedTopology topology, Diagnostics diagnostics);

    /** Returns whether the rule checks mirrored clusters together, instead of each site alone. */
    default boolean spansSites() {
        return false;
    }
}
