package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.CliCommands;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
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
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderKnown;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.MetaCondition.NotMetaPeer;
import io.stretchc.recovery.steps.MetaCondition.ReportedOffline;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Running;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.ServerFact;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates the steps that check the entire cluster or change its meta group. */
@CheckReturnValue
public final class ClusterSteps {
    private final PlanningContext context;
    private final StepSequence sequence;
    private final ProjectedState projected;
    private final CliCommands commands;
    private List<ServerName> unreachableMembers = List.of();

    ClusterSteps(PlanningContext context, StepSequence sequence, ProjectedState projected, CliCommands commands) {
        this.context = context;
        this.sequence = sequence;
        this.projected = projected;
        this.commands = commands;
    }

    /** Lets the verification pass while these members are down. */
    void allowUnreachable(List<ServerName> members) {
        unreachableMembers = members;
    }

    /** Adds the first step of a plan, which checks that these servers are reachable. */
    public void addPreflightCheck(Collection<ServerName> reachable) {
        addPreflightCheck(reachable, List.of());
    }

    public void addPreflightCheck(Collection<ServerName> reachable, Collection<ServerName> unreachable) {
        addCensus(new PreflightCheck(List.of()), reachable, unreachable, "each running server is listed once");
    }

    /**
     * Adds the first two steps of a failover: the check that only the survivors are reachable, and the operator's
     * confirmation that the site is down and not just partitioned.
     *
     * @param siteState what the operator confirms; it completes "its servers are ..."
     */
    public void addSiteLossChecks(String siteState) {
        SiteName site = context.failureScope();
        List<ServerName> lostServers = context.lostNames();
        addCensus(
                new PreflightCheck(List.of(site)),
                Lists.concat(context.survivors(), context.filterReachable(context.standInsForSite())),
                lostServers,
                "each surviving server is listed once, and no unreachable server is listed");
        addAttestation(site, lostServers, siteState);
    }

    /** Adds the operator's confirmation that servers are down, and not just partitioned. */
    public void addAttestation(SiteName site, List<ServerName> lostServers, String siteState) {
        sequence.draft("attest-" + site, new AttestLost(site))
                .requires(new Unreachable(lostServers))
                .manually("check directly, not through NATS, that the servers are " + siteState)
                .addWithReason("Failing over from servers that are only partitioned causes split-brain: they keep"
                        + " acknowledging messages, which are later lost. stretchc cannot tell a partition from an"
                        + " outage.");
    }

    private void addCensus(
            PreflightCheck action,
            Collection<ServerName> reachable,
            Collection<ServerName> unreachable,
            String expectation) {
        sequence.draft("census", action)
                .ensures(new JetStreamEnabled(List.copyOf(reachable)))
                .ensures(new Running(
                        List.copyOf(context.serversWithoutJetStream().keySet())))
                .ensures(new Unreachable(List.copyOf(unreachable)))
                .manually(expectation, commands.inSystemAccount("server list"), commands.jetStreamReport())
                .addWithReason("Checks that the expected servers are up before any change is made.");
    }

    /** Adds the first two steps of a start without some servers, whose hosts could not be inspected. */
    public void addAbsenceChecks() {
        SiteName site = context.failureScope();
        addCensus(new PreflightCheck(List.of(site)), List.of(), context.allNamesInSite(), "no absent server is listed");
        StepDraft attestation = sequence.draft("attest-" + site, new AttestLost(site))
                .requires(new Unreachable(context.allNamesInSite()));
        if (context.cluster().isMirroredSite()) {
            attestation
                    .manually(
                            "fence the hosts of these servers, so that they cannot boot until both sites have their roles")
                    .addWithReason(
                            "They cannot get the configuration that denies writes. If one booted, both sites could accept writes.");
            return;
        }
        attestation
                .manually("check directly that the servers are down, and that the cluster has not failed over to them")
                .addWithReason("If the cluster has failed over to the absent servers, only their site has the record"
                        + " of it. Starting the others would then cause split-brain.");
    }

    /** Adds a safety copy of the stores that hold the last replicas of streams. */
    public void addStoreCopies(List<ServerName> servers) {
        copyStores(servers).addWithReason("These stores have the last replicas of streams that lost their quorum.");
    }

    public StepDraft copyStores(List<ServerName> servers) {
        return sequence.draft("copy-stores", new CopyStores(servers))
                .requires(new JetStreamEnabled(servers))
                .safe("delete the store backups")
                .manually("copy the store directory of each of these servers, without stopping the server");
    }

    public StepDraft awaitMetaLeader() {
        return sequence.draft("await-leader", new AwaitMetaLeader())
                .ensures(new MetaLeaderElected())
                .manually("one running server is marked as the leader (*)", commands.jetStreamReport());
    }

    public StepDraft awaitCurrentMembers(Collection<ServerName> servers) {
        List<ServerName> members = List.copyOf(servers);
        return sequence.draft("await-members", new AwaitMembers(members))
                .ensures(new MetaLeaderElected(), new MetaCurrent(members))
                .manually(
                        "one server is marked as the leader (*), and these are listed as current: "
                                + NameLists.joinAll(members),
                        commands.jetStreamReport());
    }

    /** Waits until a crash can no longer make these servers go back to an earlier placement of their streams. */
    public StepDraft awaitMetaSnapshot(List<ServerName> servers) {
        return sequence.draft("await-meta-snapshot", new AwaitMetaSnapshot(servers))
                .ensures(new MetaSnapshotSaved(servers))
                .timeout(MetaSnapshotSaved.TIME_TO_SAVE.multipliedBy(2))
                .manually("wait for " + MetaSnapshotSaved.TIME_TO_SAVE.toSeconds() + " s");
    }

    /** Lowers the quorum of the meta group for five minutes ({@code META.RESCUE}, from 2.15 on). */
    public StepDraft rescue(int quorum) {
        return sequence.draft("rescue", new RescueQuorum(quorum))
                .requires(
                        new JetStreamEnabled(context.survivors()),
                        new Unreachable(context.lostNames()),
                        new NoMetaLeaderKnown())
                .ensures(new MetaLeaderElected())
                .disruptive("it expires after five minutes")
                .manually(
                        "a response from each surviving server with \"new_quorum\":" + quorum,
                        commands.inSystemAccount(
                                "request --replies=0 --timeout=2s '$JS.API.META.RESCUE'",
                                "{\"quorum_needed\":" + quorum + "}"));
    }

    public StepDraft awaitRescueExpiry() {
        return sequence.draft("await-natural-quorum", new AwaitNaturalQuorum())
                .ensures(new NaturalQuorum())
                .timeout(StepTimeouts.RESCUE_EXPIRY_TIMEOUT)
                .manually("wait until five minutes have passed since the last META.RESCUE request");
    }

    /** Makes all servers mark lost ones as offline. If the event does not arrive, the step waits until they notice. */
    public StepDraft reportOffline(List<ServerName> servers) {
        String[] events = servers.stream()
                .map(server -> commands.inSystemAccount(
                        "publish", ReportOffline.subject(server), ReportOffline.payload(server)))
                .toArray(String[]::new);
        return sequence.draft("report-offline", new ReportOffline(servers))
                .requires(new MetaLeaderElected(), new Unreachable(servers))
                .ensures(new ReportedOffline(servers))
                .timeout(StepTimeouts.OFFLINE_DETECTION_TIMEOUT)
                .safe("not needed: a server that runs again is marked as online")
                .manually("`nats server report jetstream` shows " + NameLists.joinAll(servers) + " as offline", events);
    }

    /** Removes a running server from the meta group, which disables its JetStream. */
    public StepDraft removeRunningMember(ServerName server, List<Condition> preconditions) {
        projected.recordServerRemoval(server);
        return sequence.draft("remove-" + server, new RemovePeer(server))
                .requires(preconditions)
                .requires(new MetaLeaderElected())
                .ensures(new NotMetaMember(server))
                .irreversible()
                .manually(
                        "the report no longer lists " + server,
                        commands.inSystemAccount("server raft peer-remove -f", server.text()));
    }

    /** Removes a server from the meta group, provided that it is still unreachable. */
    public StepDraft removeDeadMember(ServerName server, List<Condition> preconditions) {
        return removeRunningMember(server, preconditions).requires(new Unreachable(List.of(server)));
    }

    public StepDraft removeUnnamedMember(String peerId) {
        return sequence.draft("remove-peer-" + peerId, new RemovePeerId(peerId))
                .requires(new MetaLeaderElected())
                .ensures(new NotMetaPeer(peerId))
                .irreversible()
                .manually(
                        "a response with \"success\":true, and a report without peer " + peerId,
                        commands.inSystemAccount(
                                "request '$JS.API.SERVER.REMOVE'", "{\"peer\":\"\",\"peer_id\":\"" + peerId + "\"}"));
    }

    /**
     * Makes one of the candidates the meta leader. Up to 2.10, a step-down cannot name the successor and is repeated.
     */
    public StepDraft moveMetaLeader(List<ServerName> candidates, String stepId) {
        StepDraft step = sequence.draft(stepId, new MoveMetaLeader(candidates))
                .requires(new MetaLeaderElected())
                .ensures(new MetaLeaderAmong(candidates))
                .safe("move the leader back");
        String stepDown = "server raft step-down -f";
        if (ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(context.version()) && !candidates.isEmpty()) {
            ServerName successor = candidates.get(0);
            return step.manually(
                    "the meta leader is " + successor.text(),
                    commands.inSystemAccount(stepDown, "--host=" + successor));
        }
        return step.manually(
                "repeat the command until the meta leader is " + NameLists.joinAlternatives(candidates),
                commands.inSystemAccount(stepDown));
    }

    /**
     * Creates the last step of a plan, which checks the invariants of the cluster.
     *
     * @param lostSite the site that is expected to be down; null if all servers must be up
     */
    public StepDraft verify(@Nullable SiteName lostSite) {
        List<ServerName> started = sequence.steps().stream()
                .flatMap(step -> Stream.ofNullable(step.action().startedServer()))
                .toList();
        List<ServerName> down = Lists.concat(
                unreachableMembers, Lists.without(context.offlineClusters().peers(), started));
        String exception = down.isEmpty() ? "" : Messages.format(", except %s", down);
        return sequence.draft("verify", new VerifyCluster(lostSite, down))
                .requires(context.cluster().hasMetaGroup() ? List.of(new MetaLeaderElected()) : List.of())
                .manually("there is one meta leader, and every peer is online" + exception, commands.jetStreamReport());
    }
}
