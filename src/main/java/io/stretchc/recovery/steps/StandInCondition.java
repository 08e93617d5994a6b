package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.CheckResult;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ReplicaGroup;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A condition that keeps stand-ins from electing an empty leader; see {@link YoungGroups}. */
public sealed interface StandInCondition extends Condition {
    @Override
    default boolean isSimulated() {
        return false;
    }

    /**
     * No stand-in can campaign in an endangered group. Without a ban, that becomes true when the survivors persist the log
     * of the meta group, as they do once a minute.
     *
     * @param standIns all that the failover starts or has started
     * @param bannedGroups the Raft groups in which those that have yet to start may not campaign
     */
    @JsonTypeName("young_groups_protected")
    record YoungGroupsProtected(
            @JsonProperty("stand_ins") List<ServerName> standIns,
            @JsonProperty("banned") @Stored(optional = true) List<String> bannedGroups,

            @JsonProperty("postpones_snapshots") @Stored(optional = true)
            boolean postponesSnapshots)
            implements StandInCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            if (!findUnprotected(snapshot).isEmpty()) {
                return CheckResult.NO;
            }
            // The same step requires every survivor. Without any, nothing shows what was created.
            boolean hasSurvivor = snapshot.voters().stream().anyMatch(server -> !standIns.contains(server.name()));
            return hasSurvivor && snapshot.hasAllStreamReports()
                    ? CheckResult.YES
                    : CheckResult.unknown("not every server has reported its streams");
        }

        private List<String> findUnprotected(ClusterSnapshot snapshot) {
            return YoungGroups.findEndangered(snapshot, standIns, postponesSnapshots).stream()
                    .filter(group -> !isBanned(group.name(), snapshot))
                    .map(YoungGroups.Group::title)
                    .toList();
        }

        private boolean isBanned(@Nullable String group, ClusterSnapshot snapshot) {
            return group != null
                    && bannedGroups.contains(group)
                    && standIns.stream()
                            .flatMap(name -> snapshot.server(name).stream())
                            .allMatch(running -> running.live().loadedFiles().showsBanFor(group));
        }

        @Override
        public String describe() {
            return "no stand-in can become the leader of a stream or consumer that was just created";
        }

        @Override
        public String describeUnmet(ClusterSnapshot snapshot) {
            List<String> groups = findUnprotected(snapshot);
            return groups.isEmpty()
                    ? describe()
                    : Messages.format(
                            "the survivors have persisted the assignment of %s (takes up to a minute)", groups);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.youngGroupsProtected(this);
        }
    }

    /** Every group in which the stand-in is a peer, and may not campaign, has a leader. */
    @JsonTypeName("banned_groups_led")
    record BannedGroupsLed(@JsonProperty("server") ServerName server) implements StandInCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            if (snapshot.server(server).isEmpty() || !snapshot.hasAllStreamReports()) {
                return CheckResult.unknown("not every server has reported its streams");
            }
            Fingerprints bans = snapshot.server(server).orElseThrow().live().loadedFiles();
            return CheckResult.of(snapshot.streams().stream()
                    .flatMap(ReplicaGroup::allOf)
                    .filter(group -> group.members().stream().anyMatch(member -> member.is(server)))
                    .filter(group -> bans.showsBanFor(group.name()))
                    .allMatch(ReplicaGroup::hasLeader));
        }

        @Override
        public String describe() {
            return Messages.format("the streams and consumers in which `%s` may not campaign have leaders", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.bannedGroupsLed(this);
        }
    }

    /** The stand-in runs, and may campaign in all its groups. */
    @JsonTypeName("may_campaign")
    record MayCampaign(@JsonProperty("server") ServerName server) implements StandInCondition {
        @Override
        public CheckResult evaluate(ClusterSnapshot snapshot) {
            return snapshot.server(server)
                    .filter(state -> !state.isGreetingOnly() && state.live().fingerprints() != null)
                    .map(state -> CheckResult.of(!state.live().loadedFiles().showsAnyBan()))
                    .orElseGet(() -> CheckResult.unknown(Messages.format("`%s` has not reported its tags", server)));
        }

        @Override
        public String describe() {
            return Messages.format("`%s` may campaign in all its Raft groups", server);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.mayCampaign(this);
        }
    }
}
