package io.stretchc.recovery.mirroring;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.ApplyFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Observes the sites for the stages of a run. An observation is reused until something changes, or a stage waits. */
final class Observations {
    private final MirroredTopology topology;
    private final Sites sites;
    private @Nullable MirroredState latest;
    private boolean isCurrent;
    private OptionalLong highestEpoch = OptionalLong.empty();

    /** The site that is not contacted, because waiting for it would prolong an outage; null if there is none. */
    private @Nullable SiteName ignoredSite;

    Observations(MirroredTopology topology, Sites sites, @Nullable SiteName ignoredSite) {
        this.topology = topology;
        this.sites = sites;
        this.ignoredSite = ignoredSite;
    }

    MirroredState current() throws ApplyFailure, QueryFault {
        if (latest == null || !isCurrent) {
            latest = sites.observe(observedSites());
            isCurrent = true;
            latest.roles()
                    .ifPresent(
                            roles -> highestEpoch = OptionalLong.of(Math.max(roles.epoch(), highestEpoch.orElse(0))));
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

    private List<SiteName> observedSites() {
        return topology.sites().stream()
                .filter(site -> !site.equals(ignoredSite))
                .toList();
    }

    /** Makes the next request observe again. */
    void discard() {
        isCurrent = false;
    }

    /** Returns the highest epoch that any observation of this run has shown; empty if none had a record. */
    OptionalLong highestEpoch() {
        return highestEpoch;
    }

    void ignore(SiteName site) {
        ignoredSite = site;
        discard();
    }

    /** Returns why a stage cannot work on this state, as clauses. */
    List<String> findUnavailable(MirroredState state) {
        var obstacles = new ArrayList<String>();
        for (SiteName site : observedSites()) {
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
        SiteRoles live = latest == null ? null : latest.roles().orElse(null);
        return latest != null
                && live != null
                && live.epoch() < stage.roles().epoch()
                && new RoleChanges(new StageContext(topology, SiteView.of(live.primary(), live), latest))
                        .isTakeoverUnfinished();
    }
}
