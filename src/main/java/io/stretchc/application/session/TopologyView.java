package io.stretchc.application.session;

import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * What a topology file stands for when {@link TopologyLoader} reads it.
 *
 * @param site the cluster that topologies with mirrored clusters stand for; null for both
 * @param intermediate the configuration of the stage that is being applied; null outside a plan with intermediate ones
 */
public record TopologyView(
        @Nullable SiteView site, @Nullable IntermediateConfiguration intermediate) {
    static final TopologyView AS_DECLARED = new TopologyView(null, null);
}
