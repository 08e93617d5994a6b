package io.stretchc.recovery.plan.failback;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanResult;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.builder.ServerSteps.Readiness;
import io.stretchc.recovery.plan.builder.ServerSteps.Store;
import io.stretchc.recovery.plan.builder.StepDraft;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.Readmission;
import io.stretchc.recovery.steps.Condition;
import io.stretchc.recovery.steps.MetaCondition.MetaCurrent;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderAmong;
import io.stretchc.recovery.steps.MetaCondition.MetaLeaderElected;
import io.stretchc.recovery.steps.MetaCondition.MetaSnapshotSaved;
import io.stretchc.recovery.steps.MetaCondition.NotMetaMember;
import io.stretchc.recovery.steps.MetaCondition.QuorumWithout;
import io.stretchc.recovery.steps.ServerCondition.JetStreamDisabled;
import io.stretchc.recovery.steps.ServerCondition.JetStreamEnabled;
import io.stretchc.recovery.steps.ServerCondition.Unreachable;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Plans how removed servers become members again under their own names. {@link Readmission} classifies them.
 *
 * <p>Every member keeps removed names in memory: indefinitely up to 2.10.27 and 2.11.1, later for five minutes. Only
 * the leader's memory counts, so a restarted follower that becomes leader admits the names at once (2.10.27, 2.11.17,
 * 2.12.15, 2.15.1). The only proof is the leader's list of members: a refused server still runs and shows the leader.
 *
 * <ol>
 *   <li>Check which servers are reachable.
 *   <li>Move streams that only stand-ins hold to survivors, because the originals come back empty.
 *   <li>Start the members that are stopped, which adds votes for the following steps.
 *   <li>Replace the stand-ins with their originals one at a time. Both are the same peer, so no admission is needed.
 *   <li>Stop removed servers that run, restart a follower and make it leader, and start the removed servers.
 *   <li>Move the streams home and remove the arbiters (see {@link StreamFailbackPlanner}).
 * </ol>
 */
public final class ReadmitPlanner extends StreamFailbackPlanner {
    private final Readmission readmission;

    public ReadmitPlanner(PlanningContext context, Scenario scenario, Readmission readmission) {
        super(context, scenario, readmission.returningServers());
        this.readmission = readmission;
    }

    @Override
    protected boolean stopsStandInsFirst() {
        return true;
    }

    @Override
    protected PlanResult buildSteps() {
        List<ServerName> currentMembers =
                Lists.without(context.filterReachable(finalHosts()), readmission.removedServers());
        steps.cluster().addPreflightCheck(currentMembers, readmission.stoppedServers());
        moveStreamsOffStandIns();
        readmission.stoppedMembers().forEach(this::startMember);
        readmission.replacedByStandIn().forEach(this::replaceStandIn);
        if (readmission.needsAdmission()) {
            admitRemovedServers(currentMembers);
        }
        String awaitMembersReason =
                "Only the leader's own list proves the admission. No stream moves before all servers that can hold one"
                        + " are current members.";
        String nothingToDoReason = Messages.quoteAllWithSuffix(
                        readmission.requestedServers(), " is a current member", " are current members")
                + " of the meta group, and streams and leaders are at home.";
        return finishFailback(awaitMembersReason, describeStrategy(), nothingToDoReason);
    }

    private void replaceStandIn(ServerModel original) {
        ServerName name = original.name();
        List<ServerName> others = Lists.without(finalHosts(), List.of(name));
        steps.cluster()
                .moveMetaLeader(context.preferredLeaders(others), "lead-meta-off-" + name)
                .addWithReason("A server that is stopped must not lead.");
        steps.servers()
                .stopTemporarily(name, Role.STAND_IN)
                .requires(
                        new MetaLeaderElected(),
                        new JetStreamEnabled(others),
                        new MetaCurrent(others),
                        new QuorumWithout(name))
                .requires(conditionsForEmptyStart(others))
                .addWithReason(
                        "It stands in for a server of the same name, and two processes of one name must not run at"
                                + " the same time. The member stays.");
        startMember(original);
    }

    /** Starts a server whose name is still a member, and waits until it has its replicas. */
    private void startMember(ServerModel server) {
        ServerName name = server.name();
        Store store = readmission.membersStartEmpty() ? Store.EMPTY : Store.KEPT;
        StepDraft start = steps.servers()
                .start(server, store, Readiness.CURRENT_MEMBER)
                .requires(new MetaLeaderElected(), new Unreachable(List.of(name)));
        if (store == Store.EMPTY) {
            start.irreversible()
                    .addWithReason(
                            "Its name was never removed, so it is admitted at once. It comes empty, since the others"
                                    + " went on without it, and gets its data from them.");
        } else {
            start.addWithReason(
                    "It is still a member, so it starts with its store, and gets from the others what it missed.");
        }
        String reason =
                "No other server is stopped before " + Messages.quote(name) + " has the messages of the stream.";
        awaitStreams(unmovedStreamsOn(name), reason);
    }

    private void admitRemovedServers(List<ServerName> currentMembers) {
        for (ServerName server : readmission.serversToStop()) {
            steps.servers()
                    .stopTemporarily(server, Role.SERVER)
                    .requires(context.isMetaMember(server) ? new JetStreamDisabled(server) : new NotMetaMember(server))
                    .addWithReason(
                            "It was refused, or removed while it ran. It must start again, with the right store.");
        }
        var leaderAdmits = new ArrayList<Condition>(List.of(new MetaLeaderElected()));
        ServerName follower = readmission.followerToRestart();
        if (follower != null) {
            restartAndMakeLeader(follower, currentMembers);
            leaderAdmits.add(new MetaLeaderAmong(List.of(follower)));
        }
        // Only the first start needs these conditions: the later log entries are admissions, which no stream depends
        // on.
        List<Condition> beforeFirstStart =
                readmission.keepsStores() ? List.of() : conditionsForEmptyStart(currentMembers);
        for (ServerModel server : returningServers.servers()) {
            if (readmission.removedServers().contains(server.name())
                    && !readmission.isAwaitingAdmission(server.name())) {
                startRemovedServer(server, Lists.concat(leaderAdmits, beforeFirstStart));
                beforeFirstStart = List.of();
            }
        }
    }

    private void restartAndMakeLeader(ServerName follower, List<ServerName> currentMembers) {
        String duration = readmission.removedNamesExpire() ? "for five minutes" : "until it is restarted";
        steps.servers()
                .restart(follower, Lists.without(currentMembers, List.of(follower)))
                .addWithReason("Every member remembers removed names in its memory, " + duration
                        + ", and a leader that remembers a name refuses it. Of the followers, this one has the fewest"
                        + " streams; those of three replicas or more keep their majority meanwhile.");
        steps.cluster()
                .moveMetaLeader(List.of(follower), "lead-meta-" + follower)
                .addWithReason("Only the leader's memory counts, and this server has forgotten the removal.");
    }

    /**
     * The members must have snapshotted the meta log before one starts empty. It would otherwise replay the creation of
     * a stream as new, and elect its leader with other empty peers (2.12.15). Up to 2.11, empty peers do that in any
     * case.
     */
    private List<Condition> conditionsForEmptyStart(List<ServerName> members) {
        return ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS.isTrueFor(context.version())
                ? List.of(new MetaSnapshotSaved(members))
                : List.of();
    }

    private void startRemovedServer(ServerModel server, List<Condition> preconditions) {
        String delay = readmission.followerToRestart() == null
                ? " It is admitted five minutes after its removal at the latest."
                : "";
        if (readmission.keepsStores()) {
            steps.servers()
                    .start(server, Store.KEPT, Readiness.CURRENT_MEMBER)
                    .requires(preconditions)
                    .addWithReason(
                            "It keeps its store, as requested; what the others decided meanwhile replaces its data."
                                    + delay);
        } else {
            steps.servers()
                    .start(server, Store.EMPTY, Readiness.CURRENT_MEMBER)
                    .requires(preconditions)
                    .irreversible()
                    .addWithReason(
                            "Its store is emptied: the others went on without it, so its data would be reset anyway,"
                                    + " and with an old store it would vote for a state that is long gone." + delay);
        }
    }

    private String describeStrategy() {
        if (!readmission.needsAdmission() && readmission.replacedByStandIn().isEmpty()) {
            return "All of these servers are current members already, so none is stopped or emptied; it only remains"
                    + " that streams and leaders come home.";
        }
        if (!readmission.needsAdmission()) {
            return "Stand-ins are members under the names of the servers that come back. The servers replace them one"
                    + " at a time, and no name needs to be admitted.";
        }
        ServerName follower = readmission.followerToRestart();
        if (follower == null) {
            return "nats-server " + context.version()
                    + " admits a removed name five minutes after its removal. A follower"
                    + " that is restarted and leads would admit it at once, but none can be restarted without costing the"
                    + " meta group or a stream its majority.";
        }
        String duration = readmission.removedNamesExpire() ? "for five minutes" : "for good";
        return Messages.format("""
                    nats-server %s remembers removed names %s, in the memory of each member. One follower, `%s`, is restarted, becomes
                    leader, and admits them at once.""", context.version(), duration, follower);
    }

    @Override
    protected void addScenarioWarnings() {
        if (readmission.needsAdmission() && !readmission.healthyMembers().isEmpty()) {
            findings.warn(WarningKind.ALREADY_MEMBER, """
                    %s [is a member|are members] of the meta group, and [answers|answer]: nothing changes for
                    [it|them].""", readmission.healthyMembers());
        }
        if (!readmission.keepsStores()) {
            warnAboutEmptiedStores();
        } else if (readmission.needsAdmission()) {
            findings.warn(WarningKind.OLD_STORES_KEPT, """
                    With their old stores, servers vote for what they knew before they were removed. If the others went on without
                    them, as after a recovery, empty stores are safer.""");
        }
        ServerName follower = readmission.followerToRestart();
        if (follower != null && !readmission.streamsInterruptedBy(follower).isEmpty()) {
            findings.warn(WarningKind.STREAM_INTERRUPTED, """
                    While `%s` is restarted, %s [has|have] no majority elsewhere, and cannot be used for some
                    seconds.""", follower, readmission.streamsInterruptedBy(follower));
        }
    }

    private void warnAboutEmptiedStores() {
        var emptied = new TreeSet<>(readmission.removedServers());
        emptied.addAll(returningServers.formerNames());
        if (readmission.membersStartEmpty()) {
            emptied.addAll(ServerModel.names(readmission.stoppedMembers()));
        }
        warnAboutOldStores(emptied);
        if (!streamsWithoutSurvivor().isEmpty()) {
            findings.warn(WarningKind.STREAM_REVIVED_EMPTY, """
                    No server that answers has a copy of %s: the stores that are emptied may hold the last copy, and a stream that
                    is still listed comes back EMPTY and accepts writes.""", streamsWithoutSurvivor());
        }
    }
}
