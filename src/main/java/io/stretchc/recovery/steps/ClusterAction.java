package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Action.Evidence.COPIES;
import static io.stretchc.recovery.steps.Action.Evidence.INVARIANTS;
import static io.stretchc.recovery.steps.Action.Evidence.WORD;
import static io.stretchc.recovery.steps.NatsCommand.LIST;
import static io.stretchc.recovery.steps.NatsCommand.REMOVE;
import static io.stretchc.recovery.steps.NatsCommand.REPORT;
import static io.stretchc.recovery.steps.NatsCommand.RESCUE;
import static io.stretchc.recovery.steps.NatsCommand.STEP_DOWN;
import static io.stretchc.recovery.steps.Trait.ADDS_VOTES;
import static io.stretchc.recovery.steps.Trait.AWAITS_LAPSE;
import static io.stretchc.recovery.steps.Trait.CALLED_IN_ANY_CASE;
import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.CONFIRMS_META_LEADER;
import static io.stretchc.recovery.steps.Trait.COUNTS_SERVERS;
import static io.stretchc.recovery.steps.Trait.DISTURBS_LEADERS;
import static io.stretchc.recovery.steps.Trait.EXCLUDES_RETURN;
import static io.stretchc.recovery.steps.Trait.FORCES;
import static io.stretchc.recovery.steps.Trait.LAPSES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A change of the meta group, or a look at the whole cluster. */
public sealed interface ClusterAction extends Action {
    /** Checks which servers answer: one cluster, at most one leader, no server of the lost sites. Changes nothing. */
    @JsonTypeName("take_census")
    @Traits({COUNTS_SERVERS, WAITS})
    @ByCommands({LIST, REPORT})
    @Said("Count the servers that answer")
    record TakeCensus(
            @JsonProperty("lost") @Key(mayBeEmpty = true) List<SiteName> lost) implements ClusterAction {}

    /** A person attests that a site is gone for good, or fenced: from outside, a partition looks the same. */
    @JsonTypeName("attest_lost")
    @Traits(evidence = WORD)
    @Said("Attest that {site} is dead or fenced")
    record AttestLost(@JsonProperty("site") SiteName site) implements ClusterAction {}

    /** Copies of the survivors' stores are offered before the quorum is forced. Changes nothing in the cluster. */
    @JsonTypeName("copy_stores")
    @Traits(value = NEEDS_DRIVER, evidence = COPIES)
    @Said("Copy the stores of {copies}")
    record CopyStores(@JsonProperty("servers") List<ServerName> copies) implements ClusterAction {}

    /** Waits until one server claims to be the leader of the meta group. */
    @JsonTypeName("await_meta_leader")
    @Traits({WAITS, CONFIRMS_META_LEADER})
    @ByCommands(REPORT)
    @Said("Wait for a meta leader")
    record AwaitMetaLeader() implements ClusterAction {}

    /** Waits until these servers are current members of the meta group. */
    @JsonTypeName("await_members")
    @Traits({WAITS, CONFIRMS_META_LEADER})
    @ByCommands(REPORT)
    record AwaitMembers(@JsonProperty("servers") List<ServerName> awaitedMembers) implements ClusterAction {
        @Override
        public String title() {
            return "Wait until " + awaitedMembers.size() + " servers are current members of the meta group";
        }

        @Override
        public String hint() {
            return " A server that answers but is not listed is admitted after a restart (seen on 2.10.27).";
        }
    }

    /** Waits until no server has a lowered quorum any more: a rescue ends five minutes after the call (2.15). */
    @JsonTypeName("await_natural_quorum")
    @Traits({WAITS, AWAITS_LAPSE})
    @Said("Wait until the rescue has ended")
    record AwaitNaturalQuorum() implements ClusterAction {}

    /** Tells all servers to use a smaller quorum for five minutes ({@code META.RESCUE}, from 2.15 on). */
    @JsonTypeName("rescue_quorum")
    @Traits({CHANGES_MEMBERS, ADDS_VOTES, LAPSES, FORCES})
    @ByCommands(RESCUE)
    @Said("Lower the meta quorum to {quorum} (META.RESCUE)")
    record RescueQuorum(@JsonProperty("quorum") int quorum) implements ClusterAction {}

    /** Removes a server from the meta group ({@code SERVER.REMOVE}); up to 2.10.27 its name can never come back by itself. */
    @JsonTypeName("remove_peer")
    @Traits({EXCLUDES_RETURN, CHANGES_MEMBERS, DISTURBS_LEADERS, CALLED_IN_ANY_CASE, FORCES})
    @ByCommands(REMOVE)
    @Said("Remove {server} from the meta group")
    record RemovePeer(@JsonProperty("server") ServerName server) implements ClusterAction {
        @Override
        public Peer leavesMetaGroup() {
            return Peer.of(server);
        }
    }

    /** Removes a member of the meta group with an unknown name, by its peer id ({@code SERVER.REMOVE}). */
    @JsonTypeName("remove_peer_id")
    @Traits({EXCLUDES_RETURN, CHANGES_MEMBERS, DISTURBS_LEADERS, CALLED_IN_ANY_CASE, FORCES})
    @ByCommands(REMOVE)
    @Said("Remove the nameless peer {peer} from the meta group")
    record RemovePeerId(@JsonProperty("peer") String peer) implements ClusterAction {
        @Override
        public Peer leavesMetaGroup() {
            return new Peer(peer, null);
        }
    }

    /**
     * Makes the meta leader step down until one of these servers leads.
     *
     * @param preferred the servers, one of which the request names from 2.11 on; before, the request is repeated, within limits
     */
    @JsonTypeName("move_meta_leader")
    @Traits(MOVES_LEADER)
    @ByCommands(STEP_DOWN)
    record MoveMetaLeader(@JsonProperty("preferred") List<ServerName> preferred) implements ClusterAction {
        @Override
        public String title() {
            return "Move the meta leader to " + Listing.any(preferred);
        }
    }

    /** Checks the invariants that must hold at the end. Changes nothing. */
    @JsonTypeName("verify_cluster")
    @Traits(evidence = INVARIANTS)
    @ByCommands(REPORT)
    record VerifyCluster(@JsonProperty("without") @Nullable SiteName site) implements ClusterAction {
        @Override
        public String title() {
            return site == null ? "Verify the cluster" : "Verify the cluster without " + site;
        }
    }
}
