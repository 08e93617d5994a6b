package io.stretchc.render.shell;

import static io.stretchc.render.shell.ShellText.quoteMessage;
import static io.stretchc.render.shell.ShellText.quoteName;

import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaSnapshot;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.ReportOffline;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.ConsumerAction.CreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.DeleteConsumer;
import io.stretchc.recovery.steps.ConsumerAction.EditConsumer;
import io.stretchc.recovery.steps.ConsumerAction.RecreateConsumer;
import io.stretchc.recovery.steps.ConsumerAction.ResetConsumer;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.HostAction;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import io.stretchc.recovery.steps.MoveConsumerLeaders;
import io.stretchc.recovery.steps.MoveReplica;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.recovery.steps.NatsCommand;
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.StreamAction.AwaitStream;
import io.stretchc.recovery.steps.StreamAction.CreateStream;
import io.stretchc.recovery.steps.StreamAction.EditStream;
import io.stretchc.recovery.steps.StreamAction.MoveStream;
import io.stretchc.recovery.steps.StreamAction.MoveStreamLeader;
import io.stretchc.recovery.steps.StreamAction.RecreateStream;
import io.stretchc.recovery.steps.StreamAction.RemoveStreamPeer;
import io.stretchc.recovery.steps.StreamAction.RestoreStream;
import io.stretchc.recovery.steps.StreamAction.ResumeSourcing;
import io.stretchc.recovery.steps.StreamAction.ScaleStream;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.render.ShellPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Returns the lines of a shell runbook that perform the action of a step. {@link ShellPlan} adds the checks of its
 * conditions, so an action that only waits has no lines. The shell functions are defined in {@code plan.sh}.
 */
public record ShellActions(Step step) implements Action.Visitor<List<String>> {
    @Override
    public List<String> preflightCheck(PreflightCheck action) {
        return step.byHand().commands();
    }

    @Override
    public List<String> attestLost(AttestLost action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> copyStores(CopyStores action) {
        return List.of(askOperator(step.byHand().instructions() + ": " + NameLists.joinAll(action.serversToCopy())
                + ". Follow symbolic links (`cp -aL`), and check that no copy is empty."));
    }

    @Override
    public List<String> pruneStore(HostAction.PruneStore action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> prepareServers(PrepareServers action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> fenceServers(FenceServers action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> startServer(StartServer action) {
        String store =
                action.blank() ? ". The store directory must be empty or absent: rename an existing one first." : "";
        return List.of(askOperator(step.byHand().instructions() + store));
    }

    @Override
    public List<String> stopServer(StopServer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> restartServer(RestartServer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> rebootHost(RebootHost action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> upgradeServer(UpgradeServer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> retagServer(RetagServer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> configureServer(ConfigureServer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> awaitMetaLeader(AwaitMetaLeader action) {
        return List.of();
    }

    @Override
    public List<String> awaitMembers(AwaitMembers action) {
        return List.of();
    }

    @Override
    public List<String> awaitMetaSnapshot(AwaitMetaSnapshot action) {
        return List.of();
    }

    @Override
    public List<String> awaitNaturalQuorum(AwaitNaturalQuorum action) {
        return List.of();
    }

    @Override
    public List<String> rescueQuorum(RescueQuorum action) {
        return List.of(
                "! ours | grep -v '\"quorum_needed\":' | grep -q '\"meta_cluster\":' || fail "
                        + quoteMessage(
                                "this nats CLI is too old to report a lowered quorum. Upgrade it, then run this script again"),
                retryUntilSuccess("rescued " + step.command(NatsCommand.RESCUE)));
    }

    @Override
    public List<String> reportOffline(ReportOffline action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> removePeer(RemovePeer action) {
        ServerName server = action.server();
        return List.of(retryUntilSuccess("gone " + quoteName(server.text()) + " " + unreachabilityGuard(server)
                + step.command(NatsCommand.REMOVE)));
    }

    @Override
    public List<String> removePeerId(RemovePeerId action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> moveMetaLeader(MoveMetaLeader action) {
        return stepDown();
    }

    @Override
    public List<String> moveStream(MoveStream action) {
        return editKeepingMetadata(action.stream());
    }

    @Override
    public List<String> scaleStream(ScaleStream action) {
        return editKeepingMetadata(action.stream());
    }

    @Override
    public List<String> createStream(CreateStream action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> editStream(EditStream action) {
        var lines = new ArrayList<String>();
        action.describeOldValues()
                .ifPresent(oldValues -> lines.add("confirm " + quoteMessage(oldValues) + " "
                        + quoteMessage(
                                "Use `nats stream info`. A setting that already has its new value is also fine.")));
        lines.addAll(commandsOrOperator());
        return lines;
    }

    @Override
    public List<String> awaitStream(AwaitStream action) {
        return List.of();
    }

    @Override
    public List<String> recreateStream(RecreateStream action) {
        return List.of(
                deleteLostStream(),
                askOperator(step.byHand().instructions() + ": " + String.join(", ", action.tags())));
    }

    @Override
    public List<String> restoreStream(RestoreStream action) {
        return List.of(
                deleteLostStream(),
                "(cd \"$BACKUPS\" && " + step.command(NatsCommand.RESTORE) + ")",
                askOperator(
                        "The nats CLI restores only the consumers in the archive. Create any other durable consumer that "
                                + action.backup().path() + "/stretchc.json lists, if there is such a file."));
    }

    @Override
    public List<String> parkStream(ParkStream action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> deleteStream(DeleteStream action) {
        return List.of(deleteOnce());
    }

    @Override
    public List<String> createConsumer(CreateConsumer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> editConsumer(EditConsumer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> recreateConsumer(RecreateConsumer action) {
        return List.of(
                "confirm " + quoteMessage(action.subject() + " still has its old settings") + " "
                        + quoteMessage(
                                "Use `nats consumer info`. If it has the new ones, stop: it would lose its position again."),
                deleteOnce(),
                retryUntilSuccess("accepted " + step.command(NatsCommand.REQUEST)));
    }

    @Override
    public List<String> resetConsumer(ResetConsumer action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> deleteConsumer(DeleteConsumer action) {
        return List.of(deleteOnce());
    }

    @Override
    public List<String> moveStreamLeader(MoveStreamLeader action) {
        return stepDown();
    }

    @Override
    public List<String> removeStreamPeer(RemoveStreamPeer action) {
        ServerName member = action.server() == null ? new ServerName(action.peerId()) : action.server();
        String removed = "off " + quoteName(member.text()) + " " + step.command(NatsCommand.INFO);
        return List.of(
                removed + " || " + retryUntilSuccess(unreachabilityGuard(member) + step.command(NatsCommand.REMOVE)),
                retryUntilSuccess(removed));
    }

    /** A request is refused for a server that has no replica, so only one of them moves anything. */
    @Override
    public List<String> moveReplica(MoveReplica action) {
        String requests = step.byHand().commands().stream()
                .map(command -> "accepted " + command)
                .collect(Collectors.joining(" || "));
        return List.of("move_replica() { " + requests + "; }", retryUntilSuccess("move_replica"));
    }

    @Override
    public List<String> moveConsumerLeaders(MoveConsumerLeaders action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> resumeSourcing(ResumeSourcing action) {
        return commandsOrOperator();
    }

    @Override
    public List<String> verifyCluster(VerifyCluster action) {
        var lines = new ArrayList<>(step.byHand().commands());
        lines.add("confirm " + quoteMessage(step.byHand().instructions()) + " "
                + quoteMessage("For a complete check, run `stretchc verify`."));
        return lines;
    }

    /** Repeats each command until it succeeds, or asks the operator to perform a step that has no command. */
    private List<String> commandsOrOperator() {
        List<String> commands = step.byHand().commands();
        if (commands.isEmpty()) {
            return List.of(askOperator(step.byHand().instructions()));
        }
        return commands.stream()
                .map(command -> command.startsWith("nats request ") ? "accepted " + command : command)
                .map(this::retryUntilSuccess)
                .toList();
    }

    /**
     * Guards an edit that records the former placement with {@code --metadata}, because that option replaces all
     * metadata keys of the stream.
     */
    private List<String> editKeepingMetadata(StreamId stream) {
        String command = step.command(NatsCommand.EDIT);
        List<String> words = ShellWord.splitLine(command).orElse(List.of());
        Optional<String> context =
                words.stream().filter(word -> word.startsWith("--context=")).findFirst();
        if (context.isEmpty() || words.stream().noneMatch(word -> word.startsWith("--metadata="))) {
            return commandsOrOperator();
        }
        return List.of(retryUntilSuccess(
                "keeping_metadata " + ShellWord.joinQuoted(context.get(), stream.name()) + " " + command));
    }

    /** Before 2.11 a step-down cannot name the next leader, so it is repeated until the result of the step holds. */
    private List<String> stepDown() {
        return List.of("step_down " + step.command(NatsCommand.STEP_DOWN));
    }

    /**
     * Returns a prefix that checks before each attempt of a removal that the server is still unreachable, if the step
     * requires that.
     */
    private String unreachabilityGuard(ServerName server) {
        boolean mustBeUnreachable =
                step.before().stream().anyMatch(c -> c.unreachableServers().contains(server));
        return mustBeUnreachable ? "if_unreachable " + quoteName(server.text()) + " " : "";
    }

    /** The deletion fails if an earlier run has made it. The postcondition of the step decides. */
    private String deleteOnce() {
        return step.command(NatsCommand.DELETE) + " || :";
    }

    private String deleteLostStream() {
        return step.command(NatsCommand.DELETE) + " || : # no response when no replica is left";
    }

    private String retryUntilSuccess(String command) {
        return ShellText.retryLine(step, step.action().title(), command);
    }

    private static String askOperator(String task) {
        return "manual_step " + quoteMessage(task);
    }
}
