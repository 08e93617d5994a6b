package io.stretchc.render.shell;

import static io.stretchc.render.shell.ShellCheck.automatic;
import static io.stretchc.render.shell.ShellCheck.manual;
import static io.stretchc.render.shell.ShellCheck.partial;
import static io.stretchc.render.shell.ShellText.quoteName;
import static io.stretchc.render.shell.ShellText.quoteNames;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConsumerCondition;
import io.stretchc.recovery.steps.DestinationLimit;
import io.stretchc.recovery.steps.MetaCondition;
import io.stretchc.recovery.steps.ServerCondition;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StandInCondition;
import io.stretchc.recovery.steps.StreamAbsent;
import io.stretchc.recovery.steps.StreamCondition;
import io.stretchc.recovery.steps.StreamParked;
import java.util.List;
import java.util.stream.Collectors;

/** How a shell runbook checks each kind of condition. The shell functions are defined in {@code plan.sh}. */
public record ShellChecks(Plan plan, ShellContexts contexts) implements Condition.Visitor<ShellCheck> {
    @Override
    public ShellCheck unreachable(ServerCondition.Unreachable condition) {
        return automatic("unreachable " + quoteNames(condition.servers()));
    }

    @Override
    public ShellCheck running(ServerCondition.Running condition) {
        return automatic("running " + quoteNames(condition.servers()));
    }

    @Override
    public ShellCheck jetStreamEnabled(ServerCondition.JetStreamEnabled condition) {
        return automatic("jetstream_up " + quoteNames(condition.servers()));
    }

    @Override
    public ShellCheck restarted(ServerCondition.Restarted condition) {
        return automatic(
                "restarted " + quoteName(condition.server().text()) + " " + quoteName(condition.formerServerId()));
    }

    @Override
    public ShellCheck reconfigured(ServerCondition.Reconfigured condition) {
        return manual("See `config_load_time` in " + serverRequestHint("server request variables", condition.server()));
    }

    @Override
    public ShellCheck runsVersion(ServerCondition.RunsVersion condition) {
        return automatic("runs_version " + quoteName(condition.server().text()) + " "
                + quoteName(condition.version().toString()));
    }

    @Override
    public ShellCheck serverTagged(ServerCondition.ServerTagged condition) {
        return manual("See the tags in " + serverRequestHint("server request variables", condition.server()));
    }

    @Override
    public ShellCheck jetStreamDisabled(ServerCondition.JetStreamDisabled condition) {
        return automatic("switched_off " + quoteName(condition.server().text()));
    }

    @Override
    public ShellCheck metaLeaderElected(MetaCondition.MetaLeaderElected condition) {
        return automatic("led");
    }

    @Override
    public ShellCheck noMetaLeaderClaim(MetaCondition.NoMetaLeaderClaim condition) {
        return automatic("unled");
    }

    @Override
    public ShellCheck metaSnapshotSaved(MetaCondition.MetaSnapshotSaved condition) {
        return manual(
                condition.throughIndex() > 0
                        ? "Wait until the plan is at least one minute old."
                        : "Wait for one minute, unless no stream or consumer was created, changed or deleted in the last minute.");
    }

    @Override
    public ShellCheck youngGroupsProtected(StandInCondition.YoungGroupsProtected condition) {
        return manual("Wait for one minute, unless no stream or consumer was created or moved in the last minute.");
    }

    @Override
    public ShellCheck bannedGroupsLed(StandInCondition.BannedGroupsLed condition) {
        return manual("See the leaders in `nats stream report` and `nats consumer report`.");
    }

    @Override
    public ShellCheck mayCampaign(StandInCondition.MayCampaign condition) {
        return manual("No tag may begin with `_stretchc.ban:` in "
                + serverRequestHint("server request variables", condition.server()));
    }

    @Override
    public ShellCheck noMetaLeaderKnown(MetaCondition.NoMetaLeaderKnown condition) {
        return automatic("leaderless");
    }

    @Override
    public ShellCheck metaMember(MetaCondition.MetaMember condition) {
        return automatic("member " + quoteName(condition.server().text()));
    }

    @Override
    public ShellCheck metaCurrent(MetaCondition.MetaCurrent condition) {
        return automatic("joined " + quoteNames(condition.servers()));
    }

    @Override
    public ShellCheck naturalQuorum(MetaCondition.NaturalQuorum condition) {
        return automatic("natural");
    }

    @Override
    public ShellCheck notMetaMember(MetaCondition.NotMetaMember condition) {
        return automatic("without " + quoteName(condition.server().text()));
    }

    @Override
    public ShellCheck notMetaPeer(MetaCondition.NotMetaPeer condition) {
        return automatic("without_peer " + quoteName(condition.peerId()));
    }

    @Override
    public ShellCheck reportedOffline(MetaCondition.ReportedOffline condition) {
        return manual("See " + metaReport() + ".");
    }

    @Override
    public ShellCheck metaLeaderAmong(MetaCondition.MetaLeaderAmong condition) {
        return automatic("among " + quoteNames(condition.servers()));
    }

    @Override
    public ShellCheck quorumWithout(MetaCondition.QuorumWithout condition) {
        return manual("Run `stretchc ok-to-stop "
                + ShellWord.quote(FailureScope.encode(condition.servers()).text()) + " TOPOLOGY`, or see "
                + metaReport() + " and `nats stream report` in each account.");
    }

    @Override
    public ShellCheck replicaHasSequence(StreamCondition.ReplicaHasSequence condition) {
        return automatic("held_by " + quoteName(condition.server().text()) + " " + condition.lastSequence() + " "
                + accountAndStream(condition));
    }

    @Override
    public ShellCheck streamNeverWritten(StreamCondition.StreamNeverWritten condition) {
        return automatic("never_written " + accountAndStream(condition));
    }

    @Override
    public ShellCheck streamTagged(StreamCondition.StreamTagged condition) {
        String tags = condition.tags().stream().map(ShellText::toServerJson).collect(Collectors.joining(","));
        String test = "placed " + ShellWord.quote(tags) + " " + accountAndStream(condition);
        return condition.cluster() == null
                ? automatic(test)
                : ShellCheck.partial(test, "`nats stream info` shows the cluster", "false");
    }

    @Override
    public ShellCheck streamScaled(StreamCondition.StreamScaled condition) {
        return automatic("scaled " + condition.replicas() + " " + accountAndStream(condition));
    }

    @Override
    public ShellCheck streamFullyReplicated(StreamCondition.StreamFullyReplicated condition) {
        if (!plan.hasCredentialsFor(condition.stream())) {
            return automatic(
                    countHolders(condition, condition.lastSequence(), List.of(), "-eq " + condition.replicas()));
        }
        return partial(
                "fully_replicated " + condition.replicas() + " " + condition.lastSequence() + " "
                        + streamInfoCommand(condition),
                "This script checked the stream. Check its consumers with " + consumerReport(condition) + ".",
                "no_consumers " + streamInfoCommand(condition));
    }

    @Override
    public ShellCheck streamCurrent(StreamCondition.StreamCurrent condition) {
        if (!plan.hasCredentialsFor(condition.stream())) {
            return automatic(countHolders(
                    condition, condition.lastSequence(), List.of(), "-ge " + condition.reachableReplicas()));
        }
        return automatic("most " + condition.reachableReplicas() + " " + condition.lastSequence() + " "
                + streamInfoCommand(condition));
    }

    @Override
    public ShellCheck streamNotOnServers(StreamCondition.StreamNotOnServers condition) {
        if (!plan.hasCredentialsFor(condition.stream())) {
            return automatic(countHolders(condition, 0, condition.servers(), "-eq 0"));
        }
        return automatic(condition.servers().stream()
                .map(server -> "off " + quoteName(server.text()) + " " + streamInfoCommand(condition))
                .collect(Collectors.joining(" && ")));
    }

    @Override
    public ShellCheck newPeersFilled(StreamCondition.NewPeersFilled condition) {
        return manual("See the replicas in `nats server request jetstream --streams "
                + ShellWord.quote("--account=" + condition.stream().account()) + " " + contexts.system() + "`.");
    }

    /** The script waits for the end of the move, which also satisfies the condition. */
    @Override
    public ShellCheck replicasLeaving(StreamCondition.ReplicasLeaving condition) {
        String hasLeft = countHolders(condition, 0, condition.servers(), "-le " + condition.remaining());
        DestinationLimit unless = condition.unless();
        if (unless == null) {
            return automatic(hasLeft);
        }
        String hasArrived = countHolders(condition, 0, unless.servers(), "-ge " + unless.replicas());
        return automatic("{ " + hasLeft + " || " + hasArrived + "; }");
    }

    @Override
    public ShellCheck consumerLeadersAmong(StreamCondition.ConsumerLeadersAmong condition) {
        return manual("See " + consumerReport(condition) + ".");
    }

    /** Returns a test of how many of the servers, or of all if there are none, have the stream up to a sequence. */
    private static String countHolders(
            StreamCondition condition, long sequence, List<ServerName> servers, String comparison) {
        return ("holders " + comparison + " " + sequence + " " + accountAndStream(condition) + " "
                        + quoteNames(servers))
                .strip();
    }

    @Override
    public ShellCheck streamLeaderAmong(StreamCondition.StreamLeaderAmong condition) {
        return automatic(condition.servers().stream()
                .map(server -> "led_by " + quoteName(server.text()) + " " + streamInfoCommand(condition))
                .collect(Collectors.joining(" || ", "{ ", "; }")));
    }

    @Override
    public ShellCheck streamWithoutPeer(StreamCondition.StreamWithoutPeer condition) {
        return manual("See `" + streamInfoCommand(condition) + "` and " + consumerReport(condition) + ".");
    }

    @Override
    public ShellCheck streamParked(StreamParked condition) {
        return manual(
                "`nats stream ls --names --subject '" + ConnectedStream.PARKED_SUBJECTS + "'` must list the stream.");
    }

    @Override
    public ShellCheck streamAbsent(StreamAbsent condition) {
        return manual("`" + streamInfoCommand(condition) + "` must report that the stream was not found.");
    }

    @Override
    public ShellCheck consumerConfigured(ConsumerCondition.ConsumerConfigured condition) {
        return manual("See `" + contexts.streamCommand("consumer info", condition.stream()) + " "
                + ShellWord.quote(condition.consumer()) + "`.");
    }

    @Override
    public ShellCheck consumerAbsent(ConsumerCondition.ConsumerAbsent condition) {
        return manual("See `" + contexts.streamCommand("consumer ls", condition.stream()) + "`.");
    }

    private String serverRequestHint(String subcommand, ServerName server) {
        return "`nats " + subcommand + " " + ShellWord.quote("--name=" + server.text()) + " " + contexts.system()
                + "`.";
    }

    private String metaReport() {
        return "`nats server report jetstream " + contexts.system() + "`";
    }

    private String consumerReport(StreamCondition condition) {
        return "`" + contexts.streamCommand("consumer report", condition.stream()) + "`";
    }

    private String streamInfoCommand(StreamCondition condition) {
        return contexts.streamCommand("stream info", condition.stream());
    }

    private static String accountAndStream(StreamCondition condition) {
        return ShellWord.quote(condition.stream().account()) + " "
                + quoteName(condition.stream().name());
    }
}
