package io.stretchc.render.plan;

import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConfigurationChange;
import io.stretchc.recovery.plan.ObservedConfiguration.ReportedChange;
import io.stretchc.recovery.plan.Plan;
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
import io.stretchc.recovery.steps.ConsumerAction;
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
import io.stretchc.recovery.steps.ParkStream;
import io.stretchc.recovery.steps.RebootHost;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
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
import io.stretchc.render.plan.PlanChange.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Returns the changes that one step makes. A step that only checks or waits makes none. */
record PlanStepChanges(Plan plan, Step step) implements Action.Visitor<List<PlanChange>> {
    /** A digest, with the part that is shown as its first group. */
    private static final Pattern DIGEST = Pattern.compile("(sha256:[0-9a-f]{12})[0-9a-f]{52}");

    private static final int MAX_INLINE_VALUE = 80;

    private static final String NOT_SET = "(not set)";
    private static final String REMOVE_FROM_META_GROUP = "remove from the meta group";

    @Override
    public List<PlanChange> preflightCheck(PreflightCheck action) {
        return List.of();
    }

    @Override
    public List<PlanChange> attestLost(AttestLost action) {
        return List.of();
    }

    @Override
    public List<PlanChange> copyStores(CopyStores action) {
        return List.of();
    }

    @Override
    public List<PlanChange> pruneStore(HostAction.PruneStore action) {
        KeptStore store = action.store();
        return change(
                Kind.DELETE,
                store.kind().title() + " " + store.id(),
                ByteCounts.formatMegabytes(store.bytes()) + " in "
                        + store.server().host() + ":" + store.path());
    }

    @Override
    public List<PlanChange> prepareServers(PrepareServers action) {
        Kind kind = action.isFirstDeployment() ? Kind.ADD : Kind.CHANGE;
        return action.preparedServers().stream()
                .map(server -> new PlanChange(
                        kind, subject(server.role(), server.server()), List.of(describePreparation(server, action))))
                .toList();
    }

    @Override
    public List<PlanChange> fenceServers(FenceServers action) {
        String condition = switch (action.cause()) {
            case FAILOVER -> " if it is reachable, and record the loss";
            case PROMOTION -> " if it is reachable";
            case RETURNED, PARTITIONED -> "";
        };
        return action.fencedServers().stream()
                .map(server -> new PlanChange(
                        Kind.CHANGE,
                        subject(server.role(), server.server()),
                        List.of("fence at " + server.host() + condition)))
                .toList();
    }

    @Override
    public List<PlanChange> startServer(StartServer action) {
        String server = subject(action.role(), action.server());
        String start = "start in site " + action.site();
        if (plan.scenario().isFirstDeployment()) {
            return change(Kind.ADD, server, start);
        }
        return action.blank()
                ? change(Kind.ADD, server, start + " with an empty store")
                : change(Kind.CHANGE, server, start + " with its existing store");
    }

    @Override
    public List<PlanChange> stopServer(StopServer action) {
        return change(Kind.DELETE, subject(action.role(), action.server()), "stop permanently");
    }

    @Override
    public List<PlanChange> restartServer(RestartServer action) {
        return change(Kind.RESTART, subject(action.role(), action.server()), "restart");
    }

    @Override
    public List<PlanChange> rebootHost(RebootHost action) {
        return action.rebootedServers().stream()
                .map(server -> new PlanChange(
                        Kind.RESTART, subject(server.role(), server.server()), List.of("reboot host " + server.host())))
                .toList();
    }

    @Override
    public List<PlanChange> upgradeServer(UpgradeServer action) {
        return change(
                Kind.RESTART,
                subject(action.role(), action.server()),
                transition("version", action.from(), action.to()) + " (restart)");
    }

    @Override
    public List<PlanChange> retagServer(RetagServer action) {
        return change(
                Kind.CHANGE,
                subject(Role.SERVER, action.server()),
                "set tags to " + NameLists.joinOrNone(action.tags()) + " (reload)");
    }

    @Override
    public List<PlanChange> configureServer(ConfigureServer action) {
        var details = new ArrayList<String>();
        plan.scenario().observed().stream()
                .filter(configuration -> configuration.server().equals(action.server()))
                .flatMap(configuration -> configuration.changes().stream())
                .forEach(change -> details.add(describe(change)));
        plan.scenario().configurationChanges().stream()
                .filter(change -> change.servers().contains(action.server()))
                .forEach(change -> details.addAll(describeOnLines(change)));
        if (details.isEmpty()) {
            details.add("deploy the new configuration");
        }
        details.replaceAll(detail -> DIGEST.matcher(detail).replaceAll("$1"));
        if (action.emptiesStore()) {
            details.add("restart the server with an empty store");
        } else if (action.restart() && details.size() > 1) {
            details.add("restart the server"); // Any of the changes may be the one that needs it.
        } else {
            details.set(0, details.get(0) + (action.restart() ? " (restart)" : " (reload)"));
        }
        Kind kind = action.restart() ? Kind.RESTART : Kind.CHANGE;
        return List.of(new PlanChange(
                kind,
                subject(Objects.requireNonNullElse(action.role(), Role.SERVER), action.server()),
                details,
                action.role() == null ? action.server() : null));
    }

    @Override
    public List<PlanChange> awaitMetaLeader(AwaitMetaLeader action) {
        return List.of();
    }

    @Override
    public List<PlanChange> awaitMembers(AwaitMembers action) {
        return List.of();
    }

    @Override
    public List<PlanChange> awaitMetaSnapshot(AwaitMetaSnapshot action) {
        return List.of();
    }

    @Override
    public List<PlanChange> awaitNaturalQuorum(AwaitNaturalQuorum action) {
        return List.of();
    }

    @Override
    public List<PlanChange> rescueQuorum(RescueQuorum action) {
        return change(Kind.CHANGE, "meta group", "lower the quorum to " + action.quorum() + " for 5 minutes");
    }

    @Override
    public List<PlanChange> reportOffline(ReportOffline action) {
        return List.of();
    }

    /** The action records no role. If the plan also stops the server, that step has it. */
    @Override
    public List<PlanChange> removePeer(RemovePeer action) {
        Role role = plan.steps().stream()
                .map(Step::action)
                .filter(other -> action.server().equals(other.stoppedServer()))
                .flatMap(stop -> Stream.ofNullable(stop.role()))
                .findFirst()
                .orElse(Role.SERVER);
        return change(Kind.DELETE, subject(role, action.server()), REMOVE_FROM_META_GROUP);
    }

    @Override
    public List<PlanChange> removePeerId(RemovePeerId action) {
        return change(Kind.DELETE, "peer " + action.peerId(), REMOVE_FROM_META_GROUP);
    }

    @Override
    public List<PlanChange> moveMetaLeader(MoveMetaLeader action) {
        return moveLeader("meta leader", action.preferredLeaders());
    }

    @Override
    public List<PlanChange> moveStream(MoveStream action) {
        String detail = Optional.ofNullable(step.previousValue())
                .map(old -> transition("placement", old, NameLists.joinPlacement(action.tags(), action.cluster())))
                .orElse("set placement to " + NameLists.joinPlacement(action.tags(), action.cluster()));
        return change(Kind.CHANGE, subject(action.stream()), detail);
    }

    @Override
    public List<PlanChange> scaleStream(ScaleStream action) {
        String detail = Optional.ofNullable(step.previousValue())
                .map(old -> transition("replicas", old, action.replicas()))
                .orElse("scale to " + Messages.formatCount(action.replicas(), "replica"));
        return change(Kind.CHANGE, subject(action.stream()), detail);
    }

    @Override
    public List<PlanChange> createStream(CreateStream action) {
        return change(
                Kind.ADD,
                subject(action.stream()),
                "create empty, replicas: " + action.replicas() + ", placement: "
                        + NameLists.joinPlacement(action.tags(), action.cluster()));
    }

    /** Plans of earlier versions record only the names of the settings. */
    @Override
    public List<PlanChange> editStream(EditStream action) {
        List<String> details = describeAll(action.settingChanges());
        return details.isEmpty()
                ? change(Kind.CHANGE, subject(action.stream()), "update " + NameLists.joinOrNone(action.settings()))
                : List.of(new PlanChange(Kind.CHANGE, subject(action.stream()), details));
    }

    @Override
    public List<PlanChange> awaitStream(AwaitStream action) {
        return List.of();
    }

    @Override
    public List<PlanChange> recreateStream(RecreateStream action) {
        return change(
                Kind.REPLACE,
                subject(action.stream()),
                "recreate EMPTY, placement: " + NameLists.joinPlacement(action.tags(), action.cluster()));
    }

    @Override
    public List<PlanChange> restoreStream(RestoreStream action) {
        return change(
                Kind.REPLACE,
                subject(action.stream()),
                "restore from backup " + action.backup().path() + ", placement: "
                        + NameLists.joinPlacement(action.tags(), action.cluster()));
    }

    @Override
    public List<PlanChange> parkStream(ParkStream action) {
        return change(Kind.CHANGE, subject(action.stream()), "park while offline: set subjects to " + action.subject());
    }

    @Override
    public List<PlanChange> deleteStream(DeleteStream action) {
        String messages = plan.losses().stream()
                .filter(loss -> loss.id().equals(action.stream()))
                .map(loss -> " with " + Messages.formatCount(loss.messages(), "message"))
                .findFirst()
                .orElse("");
        return change(Kind.DELETE, subject(action.stream()), "delete" + messages);
    }

    @Override
    public List<PlanChange> createConsumer(CreateConsumer action) {
        List<String> details = action.changes().stream()
                .filter(change -> !change.setting().equals(ConsumerSpec.DURABLE_NAME))
                .flatMap(change -> change.details().stream())
                .map(change -> change.name() + ": " + change.formatValue(change.after()))
                .toList();
        return List.of(new PlanChange(Kind.ADD, subject(action), details.isEmpty() ? List.of("create") : details));
    }

    @Override
    public List<PlanChange> editConsumer(EditConsumer action) {
        return List.of(new PlanChange(Kind.CHANGE, subject(action), describeAll(action.changes())));
    }

    @Override
    public List<PlanChange> recreateConsumer(RecreateConsumer action) {
        var details = new ArrayList<>(describeAll(action.changes()));
        details.add("recreate, which resets its position");
        return List.of(new PlanChange(Kind.REPLACE, subject(action), details));
    }

    @Override
    public List<PlanChange> resetConsumer(ResetConsumer action) {
        return change(Kind.CHANGE, subject(action), "continue at sequence " + (action.ackFloor() + 1));
    }

    @Override
    public List<PlanChange> deleteConsumer(DeleteConsumer action) {
        return change(Kind.DELETE, subject(action), "delete with its position");
    }

    @Override
    public List<PlanChange> moveStreamLeader(MoveStreamLeader action) {
        return moveLeader(leaderOf(action.stream()), action.preferredLeaders());
    }

    @Override
    public List<PlanChange> removeStreamPeer(RemoveStreamPeer action) {
        return change(
                Kind.CHANGE,
                subject(action.stream()),
                "move the replica off " + action.removedStreamPeer().label());
    }

    @Override
    public List<PlanChange> moveReplica(MoveReplica action) {
        return change(Kind.CHANGE, subject(action.stream()), "move a replica " + action.describeRoute());
    }

    @Override
    public List<PlanChange> moveConsumerLeaders(MoveConsumerLeaders action) {
        return moveLeader("consumer leaders of " + plan.displayName(action.stream()), action.preferredServers());
    }

    @Override
    public List<PlanChange> resumeSourcing(ResumeSourcing action) {
        return action.sourcingStreams().stream()
                .map(stream -> new PlanChange(
                        Kind.MOVE_LEADER, leaderOf(stream), List.of("step down, to resume mirroring or sourcing")))
                .toList();
    }

    @Override
    public List<PlanChange> verifyCluster(VerifyCluster action) {
        return List.of();
    }

    private String describePreparation(ServerLocation server, PrepareServers action) {
        if (plan.scenario().deniesWrites()) {
            return "update at " + server.host() + " to the current topology, with writes denied";
        }
        if (action.isFirstDeployment()) {
            return "prepare at " + server.host() + " for nats-server " + action.version();
        }
        return server.role().votesOnly()
                ? "update at " + server.host() + " to the current topology and nats-server " + action.version()
                : "update how it is started at " + server.host() + " (no restart)";
    }

    private static String describe(ReportedChange change) {
        if (change.before().isEmpty() && change.after().isEmpty()) {
            return "update " + change.setting();
        }
        return transition(change.setting(), orNotSet(change.before()), orNotSet(change.after()));
    }

    private static List<String> describeAll(List<StreamSettingChange> changes) {
        return changes.stream()
                .flatMap(change -> change.details().stream())
                .map(PlanStepChanges::describe)
                .toList();
    }

    private static String describe(SettingChange change) {
        return describe(ConfigurationChange.of(List.of(), change));
    }

    /** Long values, such as certificates, are easier to compare one below the other. */
    private static List<String> describeOnLines(ConfigurationChange change) {
        boolean isLong = Math.min(change.before().length(), change.after().length()) > MAX_INLINE_VALUE;
        return isLong
                ? List.of(change.setting() + ":", "  old: " + change.before(), "  new: " + change.after())
                : List.of(describe(change));
    }

    static String describe(ConfigurationChange change) {
        String setting = change.setting();
        String before = change.before();
        String after = change.after();
        if (!change.summary().isEmpty()) {
            return change.summary();
        }
        // Equal values are placeholders, as for a password.
        if (before.equals(after)) {
            return setting + ": " + change.how().word();
        }
        // The values of a changed list are only the items that it loses and gains.
        boolean mayBeList = change.how() == SettingChange.How.CHANGED;
        if (mayBeList && before.isEmpty()) {
            return setting + ": add " + after;
        }
        if (mayBeList && after.isEmpty()) {
            return setting + ": remove " + before;
        }
        return transition(setting, orNotSet(before), orNotSet(after));
    }

    private static String transition(String setting, Object before, Object after) {
        return setting + ": " + before + " -> " + after;
    }

    private static String orNotSet(String value) {
        return value.isEmpty() ? NOT_SET : value;
    }

    private static List<PlanChange> moveLeader(String leader, List<ServerName> candidates) {
        String destination = (candidates.size() == 1 ? "" : "one of ") + NameLists.joinAll(candidates);
        return change(Kind.MOVE_LEADER, leader, "move to " + destination);
    }

    private static List<PlanChange> change(Kind kind, String subject, String detail) {
        return List.of(new PlanChange(kind, subject, List.of(detail)));
    }

    private static String subject(Role role, ServerName server) {
        return switch (role) {
            case SERVER, REPLACEMENT -> "server " + server;
            case ARBITER -> "arbiter " + server;
            case STAND_IN -> "stand-in for " + server;
        };
    }

    private String subject(StreamId stream) {
        return "stream " + plan.displayName(stream);
    }

    private String subject(ConsumerAction action) {
        return "consumer " + plan.displayName(action.stream()) + "/" + action.consumer();
    }

    private String leaderOf(StreamId stream) {
        return "leader of " + plan.displayName(stream);
    }
}
