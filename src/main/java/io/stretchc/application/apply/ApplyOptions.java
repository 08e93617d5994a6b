package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.run.Consent;
import io.stretchc.recovery.stages.Stage;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The options of a run of {@code apply}.
 *
 * @param file the plan file as the user named it; {@code -} for standard input
 * @param topology the topology file; by default it is searched for beside the plan and in the usual places
 * @param approve the id of the plan that is approved, or the first digits of it
 * @param yes whether a plan without irreversible steps is approved
 * @param attested the sites that the operator declares permanently lost
 * @param reason how the operator knows that they are lost
 * @param copiesMade whether the stores of the survivors are copied already
 * @param noCopies whether to continue without copies of the stores
 * @param storesEmpty whether the operator has checked that the stores are empty that the plan needs empty
 * @param copies the directory for copies of stores
 * @param backups the directory of the backups that the plan restores from
 * @param backupTo the directory into which every stream is backed up first
 * @param dryRun whether to only report what each step would do
 * @param exact whether to apply only the listed steps, and never a successor plan
 * @param noLock whether to apply without the cluster lock
 * @param pauseAfter the step after which to pause
 * @param journal the journal file; by default beside the plan
 * @param out the directory of the compiled configurations
 * @param moves how many streams may move at the same time; null for the default limits
 * @param moveMegabytes how many megabytes of streams may move at the same time
 * @param isPlanShown whether this command has just created the plan and printed its summary
 */
public record ApplyOptions(
        String file,
        @Nullable String topology,
        @Nullable String approve,
        boolean yes,
        List<SiteName> attested,
        @Nullable String reason,
        boolean copiesMade,
        boolean noCopies,
        boolean storesEmpty,
        @Nullable String copies,
        @Nullable String backups,
        @Nullable String backupTo,
        boolean dryRun,
        boolean exact,
        boolean noLock,
        @Nullable String pauseAfter,
        @Nullable String journal,
        String out,
        @Nullable Integer moves,
        long moveMegabytes,
        boolean isPlanShown,
        Connection connection) {
    /** Returns the options for the plan of a stage, which the approval of the whole plan covers. */
    ApplyOptions forStage(ApplicablePlan.OfCluster steps, String topologyFile, String journalFile, Consent consent) {
        Stage stage = Objects.requireNonNull(steps.stage());
        boolean hasPauseStep =
                steps.plan().steps().stream().anyMatch(step -> step.id().text().equals(pauseAfter));
        return new ApplyOptions(
                file,
                topologyFile,
                steps.id(),
                /* yes= */ false,
                steps.plan().sitesToAttest(),
                consent.attested().values().stream().findFirst().orElse(null),
                copiesMade,
                noCopies,
                storesEmpty,
                copies,
                backups,
                stage.isForecast() ? null : backupTo,
                dryRun,
                exact,
                noLock,
                hasPauseStep && !steps.isOfSite() ? pauseAfter : null,
                journalFile,
                out,
                moves,
                moveMegabytes,
                /* isPlanShown= */ true,
                steps.isOfSite() ? connection.forSite(stage.site()) : connection);
    }

    /** Returns whether the operator can be asked: there is a terminal, and standard input is not the plan. */
    boolean canAsk(Console console) {
        return console.isInteractive() && !file.equals("-");
    }

    /** Returns what a suggested command for this cluster ends with: the topology file and the connection options. */
    public String commandArguments(Path topologyFile) {
        return DisplayedArgument.quote(topologyFile.toString()) + connection.toArguments();
    }
}
