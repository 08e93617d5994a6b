package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out whether the mirrors of a site still hear from the site that was declared lost. */
public record OriginContact(Sites sites, Clock clock) {
    /** Long enough for every heartbeat of an origin that has stopped to be overdue. */
    private static final Duration RECHECK_DELAY = StreamState.Origin.HEARTBEAT_TIMEOUT;

    /** Returns a clause if a mirror does. It waits if one did a moment ago. */
    public Optional<String> find(StageContext context) throws ApplyFailure, QueryFault {
        if (findMirrorInContact(context).isEmpty()) {
            return Optional.empty();
        }
        StageRun.pause(clock, RECHECK_DELAY);
        var later = new StageContext(context.topology(), context.view(), sites.observe(List.of(context.site())));
        return findMirrorInContact(later)
                .map(mirror -> Messages.format("the mirror of `%s` still hears from its origin there", mirror.id()));
    }

    private static Optional<SiteStream> findMirrorInContact(StageContext context) {
        return context.streamsHere()
                .filter(stream -> stream.isMirror() && stream.hasOriginContact())
                .findFirst();
    }
}
