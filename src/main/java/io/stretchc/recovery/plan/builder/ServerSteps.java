package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.HostInstructions;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StrandedServer;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.MetaCondition.QuorumWithout;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Reconfigured;
import io.stretchc.recovery.steps.ServerCondition.Restarted;
import io.stretchc.recovery.steps.ServerCondition.Running;
import io.stretchc.recovery.steps.ServerCondition.RunsVersion;
import io.stretchc.recovery.steps.ServerCondition.ServerTagged;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.recovery.steps.StandInCondition;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import io.stretchc.release.Upgrades;
import java.util.List;
import java.util.Objects;

/** Creates the steps that act on the host of one server: starting, stopping, upgrading and configuring it. */
@CheckReturnValue
public final class ServerSteps {
    /** The store with which a server starts. */
    public enum Store {
        EMPTY,
        KEPT
    }

    /** What a started server must be before the next step begins. */
    public enum Readiness {
        /** It replies. This is all that can be expected while the meta group has no leader. */
        REACHABLE,
        /** The meta leader lists it as a current member. */
        CURRENT_MEMBER
    }

    private final PlanningContext context;
    private final StepSequence sequence;
    private final ProjectedState projected;
    private final HostInstructions instructions;

    ServerSteps(PlanningContext context, StepSequence sequence, ProjectedState projected) {
        this.context = context;
        this.sequence = sequence;
        this.projected = projected;
        this.instructions = HostInstructions.forPlan(context.cluster(), context.version());
    }

    /**
     * Starts a server. The caller adds the preconditions, and marks the step as irreversible if it can discard data.
     */
    public StepDraft start(ServerModel model, Store store, Readiness readiness) {
        return start(model, store, readiness, List.of());
    }

    /** Starts a stand-in that may not campaign in some Raft groups until {@link #liftCampaignBan}. */
    public StepDraft startStandIn(ServerModel model, List<String> bannedGroups) {
        return start(model, Store.EMPTY, Readiness.REACHABLE, bannedGroups);
    }

    public StepDraft liftCampaignBan(ServerModel standIn) {
        ServerName server = standIn.name();
        var action = new RetagServer(server, standIn.tags(), /* liftsBan= */ true);
        return sequence.draft("lift-ban-" + server, action)
                .requires(new JetStreamEnabled(List.of(server)), new StandInCondition.BannedGroupsLed(server))
                .ensures(new StandInCondition.MayCampaign(server))
                .safe("not needed: the groups have leaders")
                .manually(instructions.retag(standIn, action));
    }

    private StepDraft start(ServerModel model, Store store, Readiness readiness, List<String> bannedGroups) {
        ServerName server = model.name();
        List<ServerName> self = List.of(server);
        projected.recordServerTags(server, model.tags());
        var action = new StartServer(
                server, model.role(), Objects.requireNonNull(model.declaredSite()), store == Store.EMPTY, bannedGroups);
        String undo = context.isMetaMember(server)
                ? "stop the server"
                : "remove the server from the meta group, then stop it";
        return sequence.draft("start-" + server, action)
                .ensures(model.votes() ? new JetStreamEnabled(self) : new Running(self))
                .ensures(readiness == Readiness.CURRENT_MEMBER ? List.of(new MetaCurrent(self)) : List.of())
                .safe(undo)
                .manually(instructions.start(model, action));
    }

    /** Stops a server that is no longer a member of the meta group. */
    public StepDraft stopPermanently(ServerName server, Role role) {
        return sequence.draft("stop-" + server, new StopServer(server, role))
                .requires(new NotMetaMember(server))
                .ensures(new Unreachable(List.of(server)))
                .safe("start the server under a new name")
                .manually("stop " + describeProcess(server) + ", and disable its automatic restart");
    }

    /** Stops a server under whose name a later step starts a process. The caller adds the preconditions. */
    public StepDraft stopTemporarily(ServerName server, Role role) {
        return sequence.draft("stop-" + server, new StopServer(server, role))
                .ensures(new Unreachable(List.of(server)))
                .disruptive("start the server again")
                .manually("stop " + describeProcess(server) + "; a later step starts it again");
    }

    /** Restarts a running member unchanged, while the other members are reachable. */
    public StepDraft restart(ServerName server, List<ServerName> otherMembers) {
        return restartBeforeOthersRecover(server, otherMembers).ensures(new QuorumWithout(server));
    }

    /** Like {@link #restart}, but does not wait for streams afterwards, because they may need a later restart too. */
    public StepDraft restartBeforeOthersRecover(ServerName server, List<ServerName> otherMembers) {
        return draftRestart(server, otherMembers).requires(new QuorumWithout(server));
    }

    /** Restarts a member even if Raft groups have no quorum without it, to end an outage that is worse than their pause. */
    public StepDraft restartDespitePause(ServerName server, List<ServerName> otherMembers) {
        return draftRestart(server, otherMembers)
                .requires(otherMembers.isEmpty() ? List.of() : List.of(new MetaCurrent(otherMembers)));
    }

    private StepDraft draftRestart(ServerName server, List<ServerName> otherMembers) {
        ServerState state = context.snapshot().server(server).orElseThrow();
        return sequence.draft("restart-" + server, new RestartServer(server, context.roleOf(server)))
                .requires(new MetaLeaderElected(), new JetStreamEnabled(otherMembers))
                .ensures(new Restarted(server, state.live().id()), new MetaCurrent(List.of(server)))
                .disruptive("nothing to undo")
                .manually("restart " + describeProcess(server) + " with "
                        + HostInstructions.describeRestartSignal(state.version())
                        + ", keeping its configuration and store");
    }

    /** Reboots a host, once the other servers are current and no Raft group depends on those of the host. */
    public StepDraft reboot(List<ServerModel> models, List<ServerName> otherServers) {
        var action = new RebootHost(models.stream().map(ServerLocation::of).toList());
        List<ServerName> members =
                action.restartedServers().stream().filter(this::isInMetaGroup).toList();
        StepDraft step = sequence.draft("reboot-" + action.host(), action)
                .requires(conditionsBeforeRestart(members, otherServers));
        for (ServerName server : action.restartedServers()) {
            step = step.ensures(hasRestarted(context.snapshot().server(server).orElseThrow()));
        }
        return step.ensures(conditionsAfterRestart(members))
                .disruptive("nothing to undo")
                .manually("reboot host " + action.host() + ", and start its servers with their stores if they wait");
    }

    private Condition hasRestarted(ServerState server) {
        return isInMetaGroup(server.name())
                ? new Restarted(server.name(), server.live().id())
                : Reconfigured.since(server);
    }

    private static String describeProcess(ServerName server) {
        return "the nats-server process of " + server + " on its host";
    }

    /** Restarts a server with another version, once the other servers are current and no stream depends on it. */
    public StepDraft upgrade(ServerModel model, UpgradeServer action, List<ServerName> otherServers) {
        ServerName server = action.server();
        String featureFlag = action.usesFeatureFlag() ? ", with this line added: `" + UpgradeServer.FLAG + "`" : "";
        String undo = Upgrades.isUpgrade(action.to(), action.from())
                ? "start nats-server " + action.from() + " with the same store and configuration"
                : Messages.format("""
                start nats-server %s with the same store and the previous configuration, before any feature of
                %s is used""", action.from(), action.to());
        String instruction = Messages.format("""
                %s: stop nats-server in lame duck mode (`nats-server --signal ldm`), wait for it to exit, then
                start nats-server %s with the same configuration and store%s""", HostInstructions.describeHost(model), action.to(), featureFlag);
        return sequence.draft("upgrade-" + server + "-" + action.to(), action)
                .requires(conditionsBeforeRestart(asMember(server), otherServers))
                .ensures(new RunsVersion(server, action.to()))
                .ensures(conditionsAfterRestart(asMember(server)))
                .disruptive(undo)
                .manually(instruction);
    }

    /** Restarts a server without the feature flag of a direct upgrade. */
    public StepDraft removeFeatureFlag(ServerModel model, List<ServerName> otherServers) {
        ServerName server = model.name();
        return sequence.draft(
                        "unflag-" + server, new RestartServer(server, model.role(), /* removesFeatureFlag= */ true))
                .requires(conditionsBeforeRestart(asMember(server), otherServers))
                .ensures(hasRestarted(context.snapshot().server(server).orElseThrow()))
                .ensures(conditionsAfterRestart(asMember(server)))
                .disruptive("add the line again, and restart the server")
                .manually(Messages.format("""
                        %s: remove the line `%s` from the configuration, then restart nats-server in lame duck mode
                        (`nats-server --signal ldm`) with the same store""", HostInstructions.describeHost(model), UpgradeServer.FLAG));
    }

    /**
     * Gives a server its compiled configuration, by a restart or a reload as the action says.
     *
     * @param otherServers the servers that must be up during a restart
     */
    public StepDraft configure(
            ServerModel model, ConfigureServer action, ServerState observed, List<ServerName> otherServers) {
        ServerName server = action.server();
        List<ServerName> self = List.of(server);
        projected.recordServerTags(server, action.tags());
        String undo = "deploy the previous configuration";
        StepDraft step = sequence.draft("configure-" + server, action).ensures(new ServerTagged(server, action.tags()));
        if (action.restart()) {
            return step.requires(conditionsBeforeRestart(asMember(server), otherServers))
                    .ensures(hasRestarted(observed))
                    .ensures(conditionsAfterRestart(asMember(server)))
                    .disruptive(undo)
                    .manually(instructions.configure(model, action));
        }
        return step.requires(
                        isInMetaGroup(server)
                                ? List.of(new MetaLeaderElected(), new JetStreamEnabled(self))
                                : List.of(new Running(self)))
                .ensures(Reconfigured.since(observed))
                .safe(undo)
                .manually(instructions.configure(model, action));
    }

    /** Restarts a member that is down or cut off with its compiled configuration. No group can depend on it. */
    public StepDraft configureUnreachable(ServerModel model) {
        ServerName server = model.name();
        var action = new ConfigureServer(server, model.tags(), /* restart= */ true);
        projected.recordServerTags(server, model.tags());
        return restartUnreachable(server, sequence.draft("configure-" + server, action))
                .ensures(new ServerTagged(server, model.tags()))
                .manually(instructions.configure(model, action));
    }

    /** Like {@link #configureUnreachable}, with a version of nats-server instead of a configuration. */
    public StepDraft upgradeUnreachable(ServerModel model, UpgradeServer action) {
        return restartUnreachable(model.name(), sequence.draft("upgrade-" + model.name() + "-" + action.to(), action))
                .ensures(new RunsVersion(model.name(), action.to()))
                .manually(
                        HostInstructions.describeHost(model) + ": stop nats-server if it runs, then start nats-server "
                                + action.to() + " with the same configuration and store");
    }

    private StepDraft restartUnreachable(ServerName server, StepDraft draft) {
        StepDraft step = draft.ensures(new JetStreamEnabled(List.of(server)), new MetaCurrent(List.of(server)));
        return StrandedServer.mayHaveUnseenMemory(server, context)
                ? step.irreversible()
                : step.disruptive("stop the server");
    }

    private boolean isInMetaGroup(ServerName server) {
        return context.cluster().hasMetaGroup()
                && !context.serversWithoutJetStream().containsKey(server);
    }

    private List<ServerName> asMember(ServerName server) {
        return isInMetaGroup(server) ? List.of(server) : List.of();
    }

    /** Every Raft group must keep its majority without the members. If no member restarts, the others must run. */
    private static List<Condition> conditionsBeforeRestart(List<ServerName> members, List<ServerName> otherServers) {
        return members.isEmpty()
                ? List.of(new Running(otherServers))
                : List.of(
                        new JetStreamEnabled(otherServers), new MetaCurrent(otherServers), QuorumWithout.all(members));
    }

    private static List<Condition> conditionsAfterRestart(List<ServerName> members) {
        return members.isEmpty() ? List.of() : List.of(new MetaCurrent(members), QuorumWithout.all(members));
    }

    /** Replaces all tags of a server, by a reload. No replica moves because of that. */
    public StepDraft retag(ServerModel model, List<String> tags, String undo) {
        var action = new RetagServer(model.name(), tags);
        return retag("retag-" + model.name(), action)
                .manually(instructions.retag(model, action))
                .safe(undo);
    }

    /** Adds a step that keeps new replicas away from a server. The topology need not declare the server. */
    public void addCordon(ServerName server) {
        if (context.tagsOf(server).contains(Tag.NO_STREAMS)) {
            return;
        }
        List<String> tags = Lists.concat(context.tagsOf(server), List.of(Tag.NO_STREAMS));
        var action = new RetagServer(server, tags);
        retag("close-" + server, action)
                .manually(instructions.retagOnHost(action))
                .safe("remove the tag")
                .addWithReason("The tag " + Messages.quote(Tag.NO_STREAMS)
                        + " keeps new replicas off this server. Existing replicas stay.");
    }

    private StepDraft retag(String stepId, RetagServer action) {
        ServerName server = action.server();
        projected.recordServerTags(server, action.tags());
        return sequence.draft(stepId, action)
                .requires(new MetaLeaderElected(), new JetStreamEnabled(List.of(server)))
                .ensures(new ServerTagged(server, action.tags()));
    }
}
