package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.ADDS_VOTES;
import static io.stretchc.recovery.steps.Trait.AWAITS_EXPIRY;
import static io.stretchc.recovery.steps.Trait.AWAITS_PERSISTENCE;
import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.CHECKS_REACHABILITY;
import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.EXPIRES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.ONLY_INFORMS;
import static io.stretchc.recovery.steps.Trait.OVERRIDES_UNREACHABLE;
import static io.stretchc.recovery.steps.Trait.PREVENTS_REJOIN;
import static io.stretchc.recovery.steps.Trait.WAITS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An action that changes the meta group or checks the entire cluster. */
public sealed interface ClusterAction extends Action {
    /**
     * Checks that the reachable servers form one cluster with at most one meta leader, and that no server of a lost
     * site is among them. Changes nothing.
     */
    @JsonTypeName("take_census")
    record PreflightCheck(
            @JsonProperty("lost") @Stored(mayBeEmpty = true) List<SiteName> lostSites) implements ClusterAction {
        @Override
        public String title() {
            return "Preflight check";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.preflightCheck(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(CHECKS_REACHABILITY, WAITS);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.LIST, NatsCommand.REPORT);
        }
    }

    /**
     * Requires the operator to confirm that a site is permanently lost or fenced. No observation can tell a lost site
     * from a partitioned one.
     */
    @JsonTypeName("attest_lost")
    record AttestLost(@JsonProperty("site") SiteName site) implements ClusterAction {
        @Override
        public String title() {
            return "Confirm that the unreachable servers are down or fenced";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.attestLost(this);
        }

        @Override
        public Set<Trait> traits() {
            return Set.of();
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of();
        }

        @Override
        public CompletionEvidence completionEvidence() {
            return CompletionEvidence.OPERATOR_CONFIRMATION;
        }
    }

    /** Offers to copy the stores of the surviving servers before a quorum is forced. Changes nothing in the cluster. */
    @JsonTypeName("copy_stores")
    record CopyStores(@JsonProperty("servers") List<ServerName> serversToCopy) implements ClusterAction {
        @Override
        public String title() {
            return "Back up the JetStream store of " + NameLists.joinAll(serversToCopy);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.copyStores(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(NEEDS_DRIVER);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of();
        }

        @Override
        public CompletionEvidence completionEvidence() {
            return CompletionEvidence.STORE_COPIES;
        }
    }

    /** Waits until exactly one server claims to be the meta leader. */
    @JsonTypeName("await_meta_leader")
    record AwaitMetaLeader() implements ClusterAction {
        @Override
        public String title() {
            return "Wait for the election of a meta leader";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.awaitMetaLeader(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(WAITS, CONFIRMS_META_LEADER);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REPORT);
        }
    }

    /** Waits until the given servers are current members of the meta group. */
    @JsonTypeName("await_members")
    record AwaitMembers(@JsonProperty("servers") List<ServerName> awaitedMembers) implements ClusterAction {
        @Override
        public String title() {
            return "Wait until the servers have joined the meta group and caught up";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.awaitMembers(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(WAITS, CONFIRMS_META_LEADER);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REPORT);
        }

        @Override
        public String hint() {
            return " If a server is up but not listed as a peer, restart it (seen on 2.10.27).";
        }
    }

    /** Waits until the servers have written the changes of the earlier steps to a Raft snapshot of the meta group. */
    @JsonTypeName("await_meta_snapshot")
    record AwaitMetaSnapshot(@JsonProperty("servers") List<ServerName> savingServers) implements ClusterAction {
        @Override
        public String title() {
            return "Wait until the new placement is persisted on " + NameLists.joinAll(savingServers);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.awaitMetaSnapshot(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(WAITS, AWAITS_PERSISTENCE);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of();
        }

        @Override
        public String hint() {
            return " A server with `meta_compact` or `meta_compact_size` writes no snapshot below that threshold.";
        }
    }

    /**
     * Waits until no server has a lowered quorum. A {@link RescueQuorum} expires five minutes after the request (2.15).
     */
    @JsonTypeName("await_natural_quorum")
    record AwaitNaturalQuorum() implements ClusterAction {
        @Override
        public String title() {
            return "Wait until the lowered quorum (META.RESCUE) expires";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.awaitNaturalQuorum(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(WAITS, AWAITS_EXPIRY);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of();
        }
    }

    /** Makes all servers use a smaller meta quorum for five minutes ({@code META.RESCUE}, since 2.15). */
    @JsonTypeName("rescue_quorum")
    record RescueQuorum(@JsonProperty("quorum") int quorum) implements ClusterAction {
        @Override
        public String title() {
            return "Lower the meta quorum to " + quorum + " (META.RESCUE)";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.rescueQuorum(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(CHANGES_MEMBERS, ADDS_VOTES, EXPIRES, OVERRIDES_UNREACHABLE);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.RESCUE);
        }
    }

    /**
     * Publishes the shutdown event that crashed servers could not send. Every server then marks them as offline at once,
     * instead of after 150 to 240 s, until they send their statistics again (2.10.27, 2.12.15, 2.14.11).
     */
    @JsonTypeName("report_offline")
    record ReportOffline(@JsonProperty("servers") List<ServerName> lostServers) implements ClusterAction {
        /** Servers go by the name in the event. The subject has the peer id, because the id of the process is unknown. */
        public static String subject(ServerName server) {
            return "$SYS.SERVER." + server.peerId() + ".SHUTDOWN";
        }

        public static String payload(ServerName server) {
            return JsonNodeFactory.instance
                    .objectNode()
                    .put("name", server.text())
                    .toString();
        }

        @Override
        public String title() {
            return "Report " + NameLists.joinAll(lostServers) + " as offline";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.reportOffline(this);
        }

        /** It is never skipped, because no snapshot shows whether a peer that was removed already counts as offline. */
        @Override
        public Set<Trait> traits() {
            return EnumSet.of(OVERRIDES_UNREACHABLE, NEVER_SKIPPED, ONLY_INFORMS);
        }

        @Override
        public List<NatsCommand> commands() {
            return Collections.nCopies(lostServers.size(), NatsCommand.PUBLISH);
        }
    }

    /**
     * Removes a server from the meta group ({@code SERVER.REMOVE}). Up to 2.10.27, a server with that name never
     * rejoins by itself.
     */
    @JsonTypeName("remove_peer")
    record RemovePeer(@JsonProperty("server") ServerName server) implements ClusterAction {
        @Override
        public String title() {
            return "Remove peer " + server + " from the meta group";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.removePeer(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(PREVENTS_REJOIN, CHANGES_MEMBERS, DISTURBS_LEADERS, NEVER_SKIPPED, OVERRIDES_UNREACHABLE);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REMOVE);
        }

        @Override
        public Peer removedMetaPeer() {
            return Peer.of(server);
        }
    }

    /** Removes a peer whose name is unknown from the meta group, by its peer id ({@code SERVER.REMOVE}). */
    @JsonTypeName("remove_peer_id")
    record RemovePeerId(@JsonProperty("peer") String peerId) implements ClusterAction {
        @Override
        public String title() {
            return "Remove unnamed peer " + peerId + " from the meta group";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.removePeerId(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(PREVENTS_REJOIN, CHANGES_MEMBERS, DISTURBS_LEADERS, NEVER_SKIPPED, OVERRIDES_UNREACHABLE);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REMOVE);
        }

        @Override
        public Peer removedMetaPeer() {
            return new Peer(peerId, null);
        }
    }

    /**
     * Makes the meta leader step down until one of the preferred servers leads. Since 2.11 the request names one of
     * them. On older versions it is repeated a limited number of times.
     */
    @JsonTypeName("move_meta_leader")
    record MoveMetaLeader(@JsonProperty("preferred") List<ServerName> preferredLeaders) implements ClusterAction {
        @Override
        public String title() {
            return preferredLeaders.isEmpty()
                    ? "Make the meta leader step down"
                    : "Move the meta leader to " + NameLists.joinAlternatives(preferredLeaders);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.moveMetaLeader(this);
        }

        @Override
        public Set<Trait> traits() {
            return EnumSet.of(MOVES_LEADER);
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.STEP_DOWN);
        }
    }

    /**
     * Checks the invariants that must hold at the end of the plan. Changes nothing.
     *
     * @param site the site that is expected to be missing, or null if all sites must be up
     * @param unreachableMembers the other members of the meta group that were down at planning, and may still be
     */
    @JsonTypeName("verify_cluster")
    record VerifyCluster(
            @JsonProperty("without") @Nullable SiteName site,

            @JsonProperty("unreachable") @Stored(optional = true)
            List<ServerName> unreachableMembers)
            implements ClusterAction {
        public VerifyCluster(@Nullable SiteName site) {
            this(site, List.of());
        }

        @Override
        public String title() {
            return site == null ? "Verify the cluster" : "Verify the cluster after the failover";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.verifyCluster(this);
        }

        @Override
        public Set<Trait> traits() {
            return Set.of();
        }

        @Override
        public List<NatsCommand> commands() {
            return List.of(NatsCommand.REPORT);
        }

        @Override
        public CompletionEvidence completionEvidence() {
            return CompletionEvidence.INVARIANTS;
        }
    }
}
