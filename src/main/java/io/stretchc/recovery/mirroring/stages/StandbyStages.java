package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.RoleChanges;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.StandbyGuards;
import io.stretchc.recovery.mirroring.state.Promotion;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.mirroring.status.UnsupportedStreams;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Does the work of the stages that close the streams of a site, and keep them closed. */
record StandbyStages(Sites sites, StageRun run, Consumer<String> warnings) {
    void park() throws ApplyFailure, RecorderFault {
        run.converge(context -> {
            new UnsupportedStreams(context).checkBeforeParking();
            if (context.isUndecided() && context.hasOpenStreams()) {
                saveSettings(context);
            }
            return new RoleChanges(withRevivedStreams(context)).park();
        });
        run.repeat(context -> {
            warnOfUnparked(context);
            return updateGuards(context);
        });
    }

    /** A plan leaves out the halted streams, which accept no writes. One that has a leader again does. */
    private static StageContext withRevivedStreams(StageContext context) {
        List<String> halted = findLeftOut(context)
                .filter(stream -> !stream.hasLeader())
                .map(stream -> stream.id().path())
                .toList();
        return new StageContext(context.topology(), context.view().omitting(halted), context.state());
    }

    private static Stream<SiteStream> findLeftOut(StageContext context) {
        return context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream ->
                        context.view().omittedStreams().contains(stream.id().path()));
    }

    private void warnOfUnparked(StageContext context) {
        List<StreamId> open = findLeftOut(context)
                .filter(SiteStream::acceptsWrites)
                .map(SiteStream::id)
                .toList();
        if (!open.isEmpty()) {
            warnings.accept(Messages.format("""
                    %s cannot be parked in site `%s` without a leader, and would accept writes there once [it has|they have] one. \
                    Run `plan` and `apply` right after the repair.""", open, context.site()));
        }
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
        run.converge(context -> new RoleChanges(context).createMirrors());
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
