package io.stretchc.recovery.plan.diagnosis;

import java.util.List;

/**
 * One piece of evidence in a {@link ClusterDiagnosis}.
 *
 * @param subjects the names of the servers, sites, streams, versions or preconditions that it is about; may be empty
 */
public record DiagnosticFinding(Kind kind, List<String> subjects) {
    private static final int MAX_SUBJECTS_SHOWN = 10;

    /** What was found. Descriptions that begin with "inferred" or "assumed" go beyond what the servers reported. */
    public enum Kind {
        UNMET_PRECONDITIONS("preconditions of every plan are unmet"),
        STALE_STREAM_LEADERS("a replica has messages that the stream leader lacks"),
        DAMAGED_STREAMS("a replica lacks messages that another has"),
        STOPPED_REPLICAS("replicas have stopped after a write error"),
        UNREACHABLE_PEERS("peers of the meta group are unreachable"),
        UNREACHABLE_SITES("every server of a site is unreachable"),
        REPLACED_PEERS("a replacement runs for an unreachable peer"),
        CONNECTED_CLUSTERS_UNREACHABLE("the meta group is shared with other clusters and has no quorum"),
        NO_META_LEADER("the meta group has no leader"),
        STREAMS_LACKING_PEERS("streams have a leader, but fewer peers than replicas"),
        STREAMS_WITHOUT_QUORUM("streams have lost their quorum"),
        REMOVED_WITH_STAND_IN("servers were removed, since stand-ins run under their names"),
        REMOVED_BUT_IN_STREAMS("servers were removed, since streams still have them as peers"),
        REMOVED_BUT_RUNNING("inferred: servers were removed, since they run and are not in the meta group"),
        REMOVED_BUT_ROUTED("inferred: servers were removed and are not new, since running servers have routes to them"),
        REMOVED_BY_ASSUMPTION(
                "assumed: absent servers were removed and are not new, since no server reports its routes"),
        NEW_SERVERS("inferred: absent servers are new, since no running server has a route to them"),
        FAILED_TO_JOIN("inferred: servers never joined, since they are empty and as old as the meta leader"),
        JUST_STARTED_SERVERS("servers started less than a minute ago and may still join"),
        UNDECLARED_SERVERS("servers run that the topology does not declare"),
        RENAME_INFERRED(
                "inferred: servers were renamed, since as many undeclared servers run and the meta group has not shrunk"),
        RENAME_ASSUMED("assumed: servers were renamed, since undeclared servers run and no server reports its routes"),
        RUNNING_ARBITERS("arbiters run"),
        RESCUE_ACTIVE("the meta quorum is lowered by META.RESCUE"),
        DRAINED_SERVERS("servers are drained for maintenance"),
        PENDING_UPGRADE("not all servers run the target version");

        private final String description;

        Kind(String description) {
            this.description = description;
        }
    }

    /** Returns one line for the log. */
    public String describe() {
        if (subjects.isEmpty()) {
            return kind.description;
        }
        int shown = Math.min(subjects.size(), MAX_SUBJECTS_SHOWN);
        String more = shown < subjects.size() ? " and " + (subjects.size() - shown) + " more" : "";
        return kind.description + ": " + String.join(", ", subjects.subList(0, shown)) + more;
    }
}
