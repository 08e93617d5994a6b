package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.stages.Stage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Observes the sites for the stages of a run. An observation is reused until something changes, or a stage waits. */
final class Observations {
    private final MirroredTopology topology;
    private final Sites sites;
    private final @Nullable SiteName absentSite;
    private @Nullable MirroredState latest;
    private boolean isCurrent;
    private long highestEpoch;
    private final Map<SiteName, SiteState> lastSeen = new TreeMap<>();

    /** The site that is not contacted, because waiting for it would prolong an outage; null if there is none. */
    private @Nullable SiteName ignoredSite;

    Observations(MirroredTopology topology, Sites sites, @Nullable SiteName absentSite) {
        this.topology = topology;
        this.sites = sites;
        this.absentSite = absentSite;
        this.ignoredSite = absentSite;
    }

    MirroredState current() throws ApplyFailure, QueryFault {
        if (latest == null || !isCurrent) {
            latest = sites.observe(observedSites());
            isCurrent = true;
            lastSeen.putAll(latest.sites());
            highestEpoch =
                    Math.max(highestEpoch, latest.roles().map(SiteRoles::epoch).orElse(0L));
        }
        return latest;
    }

    /** Returns the state for a stage, and stops if somebody else has changed the roles beyond those of the stage. */
    MirroredState current(Stage stage) throws ApplyFailure, QueryFault {
        MirroredState state = current();
        Optional<SiteRoles> newer = state.roles()
                .filter(live -> live.epoch() >= stage.roles().epoch()
                        && !live.primary().equals(stage.roles().primary()));
        if (newer.isPresent()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.ROLES_CHANGED, """
                    the plan is stale: site `%s` has become the primary

                    No further changes were made. Create a new plan.""", newer.get().primary());
        }
        return state;
    }

    List<SiteName> observedSites() {
        return topology.sites().stream()
                .filter(site -> !site.equals(ignoredSite))
                .toList();
    }

    /** Makes the next request observe again. */
    void discard() {
        isCurrent = false;
    }

    /** Returns the highest epoch that any observation of this run has shown. */
    long highestEpoch() {
        return highestEpoch;
    }

    /** Returns each site as this run last saw it, whether or not it is still reachable. */
    MirroredState lastSeen() {
        return new MirroredState(
                latest == null ? Instant.EPOCH : latest.time(), new TreeMap<>(lastSeen), new TreeMap<>());
    }

    /** Makes the site that {@link #ignore} has excluded count again, unless the plan works without it. */
    void stopIgnoring() {
        ignoredSite = absentSite;
        discard();
    }

    void ignore(SiteName site) {
        ignoredSite = site;
        discard();
    }

    /** Returns why these sites cannot be worked on in this state, as clauses. */
    static List<String> findUnavailable(MirroredState state, List<SiteName> required) {
        var obstacles = new ArrayList<String>();
        for (SiteName site : required) {
            Optional<SiteState> observed = state.site(site);
            if (observed.isEmpty()) {
                obstacles.add(Messages.format("site `%s` is unreachable", site));
            } else if (!observed.get().hasMetaLeader()) {
                obstacles.add(Messages.format("site `%s` has no meta leader", site));
            }
        }
        return obstacles;
    }

    /** Returns whether a switchover has parked streams, and can still be undone. */
    boolean areWritesStopped(Stage stage) {
        MirroredState state = lastSeen();
        SiteRoles wanted = stage.view().roles();
        return wanted != null
                && state.roles()
                        .filter(live -> live.epoch() < wanted.epoch())
                        .filter(live ->
                                new StageContext(topology, SiteView.of(live.primary(), live), state).hasParkedStreams())
                        .isPresent();
    }
}
