package io.stretchc.render.stages;

import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import io.stretchc.recovery.stages.StreamOutlook;
import io.stretchc.render.ByteSizes;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The outlooks of one phase of a plan, in the words that all renderers share. Names are not escaped.
 *
 * @param rows one for each outlook, those with the most messages first
 * @param notes sentences about all rows
 */
record OutlookTable(String heading, List<String> columns, List<List<String>> rows, List<String> notes) {
    private static final String DELETIONS_UNDONE =
            "Messages, keys and objects that were deleted or purged since the last checkpoint can reappear.";

    /** Returns the tables that have rows, in the order of their phases. */
    static List<OutlookTable> allOf(StagedPlan plan) {
        return Arrays.stream(StreamOutlook.Phase.values())
                .filter(phase -> plan.outlooks().stream().anyMatch(outlook -> outlook.phase() == phase))
                .map(phase -> of(phase, plan))
                .toList();
    }

    private static OutlookTable of(StreamOutlook.Phase phase, StagedPlan plan) {
        Stream<StreamOutlook> outlooks = plan.outlooks().stream()
                .filter(outlook -> outlook.phase() == phase)
                .sorted(Comparator.comparingLong(StreamOutlook::messages).reversed());
        List<Stage> parkings = plan.stages().stream()
                .filter(stage -> stage.kind() == Stage.Kind.PARK)
                .toList();
        return switch (phase) {
            case FAILOVER ->
                new OutlookTable(
                        "Data at risk",
                        List.of("Stream", "Kept", "At risk"),
                        outlooks.map(OutlookTable::describeFailover).toList(),
                        plan.outlooks().stream().anyMatch(outlook -> outlook.outcome() == StreamOutlook.Outcome.CUT)
                                ? List.of(DELETIONS_UNDONE)
                                : List.of());
            case REJOIN -> ofRejoin(parkings.get(0), outlooks);
            case SWITCHOVER -> ofSwitchover(parkings.get(parkings.size() - 1).site(), outlooks);
        };
    }

    private static List<String> describeFailover(StreamOutlook outlook) {
        String stream = outlook.stream().path();
        return switch (outlook.outcome()) {
            case CUT ->
                List.of(
                        stream,
                        outlook.sequence() == 0 ? "the mirror is empty" : "up to sequence " + outlook.sequence(),
                        describeLoss(outlook));
            case REOPENED ->
                List.of(stream, count(outlook) + " from when it was parked", "all later messages: it has no mirror");
            case UNAVAILABLE ->
                List.of(stream, "unknown: it has no leader", "not promoted; plan again when it has a leader");
            case UNDECLARED -> List.of(stream, "a read-only mirror", "not promoted: the topology does not declare it");
            case NOT_MIRRORED, DELETIONS_UNDONE, TAIL_SAVED, COPIED_AGAIN ->
                List.of(stream, "nothing", "all messages: it has no mirror");
        };
    }

    private static String describeLoss(StreamOutlook outlook) {
        Instant time = outlook.time();
        String number = outlook.messages() == 0 ? "an unknown number of messages" : "at least " + count(outlook);
        return time == null ? number : number + ", stored after " + time.truncatedTo(ChronoUnit.SECONDS);
    }

    private static OutlookTable ofRejoin(Stage parking, Stream<StreamOutlook> outlooks) {
        return new OutlookTable(
                "Rejoin of site " + parking.site(),
                List.of("Stream", "Unmirrored messages", "Kept in", "Mirror"),
                outlooks.map(outlook -> describeRejoin(outlook, parking.roles().epoch()))
                        .toList(),
                List.of());
    }

    private static List<String> describeRejoin(StreamOutlook outlook, long epoch) {
        String stream = outlook.stream().path();
        String copy = "copied in full (" + ByteSizes.format(outlook.bytes()) + ")";
        String number = Messages.formatNumber(outlook.messages());
        if (outlook.outcome() == StreamOutlook.Outcome.TAIL_SAVED) {
            boolean isUnknown = outlook.sequence() == 0;
            return List.of(
                    stream,
                    isUnknown
                            ? "unknown: no complete leader"
                            : "up to " + number + ", from sequence " + outlook.sequence(),
                    Objects.requireNonNullElse(
                            outlook.savedIn(),
                            SavedTail.idOf(outlook.stream(), epoch).name()),
                    isUnknown ? "may be copied in full" : copy);
        }
        return outlook.outcome() == StreamOutlook.Outcome.COPIED_AGAIN
                ? List.of(stream, "none", "-", copy)
                : List.of(stream, number, outlook.stream().name() + ", parked", "none");
    }

    private static OutlookTable ofSwitchover(SiteName former, Stream<StreamOutlook> outlooks) {
        return new OutlookTable(
                "Switchover from site " + former,
                List.of("Stream", "Effect"),
                outlooks.map(outlook -> List.of(outlook.stream().path(), describeSwitchover(outlook, former)))
                        .toList(),
                List.of());
    }

    private static String describeSwitchover(StreamOutlook outlook, SiteName former) {
        return switch (outlook.outcome()) {
            case DELETIONS_UNDONE ->
                "deleted or purged messages reappear: at least " + Messages.formatNumber(outlook.messages());
            case COPIED_AGAIN ->
                "in memory, so its new mirror is copied in full (" + ByteSizes.format(outlook.bytes()) + ")";
            case UNDECLARED -> "not declared: stays open in site " + former + ", with " + count(outlook);
            case NOT_MIRRORED, CUT, REOPENED, UNAVAILABLE, TAIL_SAVED ->
                "not mirrored: parked in site " + former + ", with " + count(outlook);
        };
    }

    private static String count(StreamOutlook outlook) {
        return Messages.formatCount(outlook.messages(), "message");
    }
}
