package io.stretchc.recovery.mirroring.planning;

import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Predicts what a switchover does to the streams and consumers that it cannot carry over as they are.
 *
 * @param context the site that takes over
 */
record SwitchoverOutlooks(StageContext context, PlanDraft draft) {
    private static final long NOTABLE_BYTES = 1_000_000;

    void add() {
        SiteName former = context.otherSite();
        Map<StreamId, StreamSpec> declarations = context.topology().source().streamEntries().stream()
                .collect(Collectors.toMap(StreamId::of, declared -> declared));
        List<SiteStream> streams = context.state().site(former).stream()
                .flatMap(site -> site.streams().values().stream())
                .filter(stream -> stream.hasLeader() && stream.holdsApplicationData(former))
                .toList();
        var origins = new ArrayList<SiteStream>();
        for (SiteStream stream : streams) {
            StreamSpec declared = declarations.get(stream.id());
            if (declared == null) {
                add(stream, StreamOutlook.Outcome.UNDECLARED);
            } else if (declared.presence() == Presence.PRESENT && declared.isMirrored()) {
                origins.add(stream);
            } else if (declared.presence() == Presence.PRESENT) {
                add(stream, StreamOutlook.Outcome.NOT_MIRRORED);
            }
        }
        origins.forEach(this::addForOrigin);
        new SettingWarnings(context, draft).addForSwitchover();
        draft.warn(new MirroringWarning.WritesPause(former, context.site()));
        long backupBytes = origins.stream()
                .filter(origin -> !origin.isInMemory())
                .mapToLong(origin -> origin.stored().bytes())
                .sum();
        if (backupBytes >= NOTABLE_BYTES) {
            draft.warn(new MirroringWarning.BackupsPassThroughApply(backupBytes, former));
        }
    }

    private void addForOrigin(SiteStream origin) {
        if (origin.isInMemory()) {
            add(origin, StreamOutlook.Outcome.COPIED_AGAIN);
        }
    }

    private void add(SiteStream stream, StreamOutlook.Outcome outcome) {
        draft.addOutlooks(List.of(stream.toOutlook(StreamOutlook.Phase.SWITCHOVER, outcome)));
    }
}
