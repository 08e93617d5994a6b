package io.stretchc.recovery.mirroring.opening;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import java.util.ArrayList;
import java.util.List;

/** Makes room in the object stores that a failover has promoted, and that are still parked. */
public record FullObjectStores(Sites sites, StageContext context) {
    /** Returns a warning for each store in which that has failed. */
    public List<String> purgeUnreferencedChunks(List<SiteStream> parked) {
        if (!context.roles().isStandbyLost()) {
            return List.of();
        }
        var warnings = new ArrayList<String>();
        for (StreamSpec declared : context.declaredStreams()) {
            SiteStream store = context.here(declared).filter(parked::contains).orElse(null);
            if (store == null || !SurplusAtOpening.FILLS_OBJECT_STORE.isCausedBy(declared, store)) {
                continue;
            }
            try {
                sites.purgeUnreferencedChunks(context.site(), store.id());
            } catch (QueryFault e) {
                warnings.add(Messages.format(
                        "Object store `%s` may reject writes, because it still has the chunks of replaced objects: %s. Raise its `max_bytes`.",
                        store.id(), Messages.toOneLine(e.getMessage())));
            }
        }
        return warnings;
    }
}
