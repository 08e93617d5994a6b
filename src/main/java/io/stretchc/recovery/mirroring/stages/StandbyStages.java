package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.RoleChanges;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StandbyGuards;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.mirroring.state.Promotion;
import io.stretchc.recovery.mirroring.status.UnsupportedStreams;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Does the work of the stages that close the streams of a site, and keep them closed. */
record StandbyStages(Sites sites, StageRun run, Consumer<String> warnings) {
    void park() throws ApplyFailure, RecorderFault {
        run.converge(context -> {
            new UnsupportedStreams(context).checkBeforeParking();
            if (context.isUndecided() && context.hasOpenStreams()) {
                saveSettings(context);
            }
            var roleChanges = new RoleChanges(withUnparkedStreams(context));
            StreamChanges changes = roleChanges.park();
            // The streams that accept writes now come first. An undo could not open a stream without a leader again.
            if (changes.actions().isEmpty() && !context.isUndecided()) {
                update(context.site(), roleChanges.parkLeaderless());
            }
            return changes;
        });
        run.repeat(this::updateGuards);
    }

    /**
     * A plan leaves out the halted streams, but each accepts writes as soon as it is revived, unless it is parked. The
     * postponed streams stay out: the other site does not open them.
     */
    private StageContext withUnparkedStreams(StageContext context) {
        List<String> omitted = context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream -> run.isPostponed(stream.id()) || (!stream.hasLeader() && stream.isParked()))
                .map(stream -> stream.id().path())
                .filter(context.view().omittedStreams()::contains)
                .toList();
        return new StageContext(context.topology(), context.view().omitting(omitted), context.state());
    }

    private void update(SiteName site, Map<StreamId, String> configs) throws QueryFault {
        sites.history().queryEach(List.copyOf(configs.entrySet()), config -> {
            sites.updateWithoutLeader(site, config.getKey(), config.getValue());
            return config;
        });
    }

    /** Parking removes settings. The site that takes over needs them, and so does an undo, which asks no other site. */
    private void saveSettings(StageContext context) throws ApplyFailure, QueryFault {
        List<String> problems = sites
                .history()
                .queryEach(
                        List.of(context, context.forOtherSite()),
                        target -> new SavedSettings(sites, target).saveFrom(context.site()))
                .stream()
                .flatMap(List::stream)
                .toList();
        if (!problems.isEmpty()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.PLAN_NO_LONGER_POSSIBLE,
                    "the new primary would lack stream settings that are undeclared, and too large to save\n\n%s",
                    problems.get(0));
        }
    }

    void createMirrors() throws ApplyFailure, RecorderFault {
        run.repeat(this::updateGuards);
        run.converge(context -> {
            MirrorUpkeep.saveFeeds(sites, context.narrowedTo(declared -> !StreamForms.isOfApplication(declared)));
            return new RoleChanges(context).createMirrors();
        });
        run.repeat(this::removePromotions);
    }

    private List<String> updateGuards(StageContext context) throws QueryFault {
        new StandbyGuards(context).update(sites).forEach(warnings);
        return List.of();
    }

    /** Only those of the primary are read. This keeps a bucket from collecting those of streams that are gone. */
    private List<String> removePromotions(StageContext context) throws QueryFault {
        sites.history().queryEach(context.accountsWithBucket(), account -> {
            sites.control().removeRecords(context.site(), account, Promotion.ALL_KEYS);
            return account;
        });
        return List.of();
    }
}
