/**
 * Derives two ordinary topologies from one that has {@code cluster.mirroring}. {@link
 * io.stretchc.compiler.mirroring.MirroredTopology} is the entry point.
 */
@NullMarked
package io.stretchc.compiler.mirroring;

import org.jspecify.annotations.NullMarked;
