package io.stretchc.recovery.plan.builder;

import com.google.errorprone.annotations.CheckReturnValue;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.ClusterAction.AttestLost;
import io.stretchc.recovery.steps.ClusterAction.AwaitMembers;
import io.stretchc.recovery.steps.ClusterAction.AwaitMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.AwaitNaturalQuorum;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ClusterAction.MoveMetaLeader;
import io.stretchc.recovery.steps.ClusterAction.PreflightCheck;
import io.stretchc.recovery.steps.ClusterAction.RemovePeer;
import io.stretchc.recovery.steps.ClusterAction.RemovePeerId;
import io.stretchc.recovery.steps.ClusterAction.RescueQuorum;
import io.stretchc.recovery.steps.ClusterAction.VerifyCluster;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.NaturalQuorum;
import io.stretchc.recovery.steps.MetaCondition.NoMetaLeaderKnown;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.MetaCondition.NotMetaPeer;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Running;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.ServerFact;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the steps that check the entire cluster or change its meta group. */
@CheckReturnValue
public final class ClusterSteps {
    private final PlanningContext context;
    private final StepSequence sequence;
    private final ProjectedState projected;
    private final CliCommands commands;

    ClusterSteps(PlanningContext context, StepSequence sequence, ProjectedState projected, CliCommands commands) {
        this.context = context;
        this.sequence = sequence;
        this.projected = projected;
        this.commands = commands;
    }

    /** Adds the first step of a plan, which checks that these servers are reachable. */
    public void addPreflightCheck(Collection<ServerName> reachable) {
        addPreflightCheck(reachable, List.of());
    }

    public void addPreflightCheck(Collection<ServerName> reachable, Collection<ServerName> unreachable) {
        addCensus(new PreflightCheck(List.of()), reachable, unreachable, "every server that is left is listed once");
    }

    /**
     * Adds the first two steps of a failover: the check that only the survivors are reachable, and the operator's
     * confirmation that the site is down and not just partitioned.
     *
     * @param siteState what the operator confirms; it completes "its servers are ..."
     */
    public void addSiteLossChecks(String siteState) {
        SiteName site = context.failureScope();
        List<ServerName> lostServers = context.allNamesInSite();
        addCensus(
                new PreflightCheck(List.of(site)),
                context.survivors(),
                lostServers,
                "every survivor is listed once, and no server of the lost site");
        sequence.draft("attest-" + site, new AttestLost(site))
                .requires(new Unreachable(lostServers))
                .manually("somebody who can see the site confirms that its servers are " + siteState)
                .addWithReason(
                        "From outside, a site that is cut off looks like one that is dead, and the next steps let the"
                                + " survivors decide without it. If the site is alive, it goes on acknowledging messages, and these are"
                                + " lost in the end.");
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
                .addWithReason("Before anything is done, it must be clear which servers answer.");
    }

    /** Adds a safety copy of the stores that hold the last replicas of streams. */
    public void addStoreCopies(List<ServerName> servers) {
        sequence.draft("copy-stores", new CopyStores(servers))
                .requires(new JetStreamEnabled(servers))
                .safe("delete the copies")
                .manually("copy the store directory of each of these servers while it runs; do not stop it")
                .addWithReason(
                        "They hold the only copies of streams that lost their majority, until those streams have moved.");
    }

    public StepDraft awaitMetaLeader() {
        return sequence.draft("await-leader", new AwaitMetaLeader())
                .ensures(new MetaLeaderElected())
                .manually("one server has a star, and it is one of those that run", commands.jetStreamReport());
    }

    public StepDraft awaitCurrentMembers(Collection<ServerName> servers) {
        List<ServerName> members = List.copyOf(servers);
        return sequence.draft("await-members", new AwaitMembers(members))
                .ensures(new MetaLeaderElected(), new MetaCurrent(members))
                .manually(
                        "one server has a star, and all of these are listed as current: " + NameLists.joinAll(members),
                        commands.jetStreamReport());
    }

    /** Lowers the quorum of the meta group for five minutes ({@code META.RESCUE}, from 2.15 on). */
    public StepDraft rescue(int quorum) {
        return sequence.draft("rescue", new RescueQuorum(quorum))
                .requires(
                        new JetStreamEnabled(context.survivors()),
                        new Unreachable(context.allNamesInSite()),
                        new NoMetaLeaderKnown())
                .ensures(new MetaLeaderElected())
                .disruptive("it ends by itself after five minutes")
                .manually(
                        "an answer from each survivor with \"new_quorum\":" + quorum,
                        commands.inSystemAccount(
                                "request --replies=0 --timeout=2s '$JS.API.META.RESCUE'",
                                "{\"quorum_needed\":" + quorum + "}"));
    }

    public StepDraft awaitRescueExpiry() {
        return sequence.draft("await-natural-quorum", new AwaitNaturalQuorum())
                .ensures(new NaturalQuorum())
                .timeout(StepTimeouts.RESCUE_EXPIRY_TIMEOUT)
                .manually("wait until five minutes have passed since the last rescue");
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
                        "an answer with \"success\":true, and a report without the peer " + peerId,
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
                .safe("step down again");
        String stepDown = "server raft step-down -f";
        if (ServerFact.STEP_DOWN_NAMES_SUCCESSOR.isTrueFor(context.version()) && !candidates.isEmpty()) {
            ServerName successor = candidates.get(0);
            return step.manually(
                    "the meta leader is " + successor.text(),
                    commands.inSystemAccount(stepDown, "--host=" + successor));
        }
        return step.manually(
                "repeat it until the meta leader is " + NameLists.joinAlternatives(candidates),
                commands.inSystemAccount(stepDown));
    }

    /**
     * Creates the last step of a plan, which checks the invariants of the cluster.
     *
     * @param lostSite the site that is expected to be down; null if all servers must be up
     */
    public StepDraft verify(@Nullable SiteName lostSite) {
        return sequence.draft("verify", new VerifyCluster(lostSite))
                .requires(context.cluster().hasMetaGroup() ? List.of(new MetaLeaderElected()) : List.of())
                .manually("there is one meta leader, and every member answers", commands.jetStreamReport());
    }
}
