package io.stretchc.recovery.plan.warning;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Why a stream cannot return to its preferred placement yet. */
public sealed interface HomeObstacleWarning extends PlanWarning {
    record NoQuorum(StreamId stream) implements HomeObstacleWarning {
        @Override
        public String text() {
            return explain(stream, "it has no quorum");
        }
    }

    record TooFewServers(StreamId stream, List<String> tags, int servers, int replicas) implements HomeObstacleWarning {
        @Override
        public String text() {
            return explain(
                    stream,
                    Messages.format(
                            "its placement %s has %s reachable [server|servers] for %s replicas",
                            tags, servers, replicas));
        }
    }

    record UnreachableCandidate(StreamId stream, List<String> tags) implements HomeObstacleWarning {
        @Override
        public String text() {
            return explain(
                    stream,
                    Messages.format("a replica could be assigned to an unreachable server of its placement %s", tags));
        }
    }

    record UnreachableReplicas(StreamId stream) implements HomeObstacleWarning {
        @Override
        public String text() {
            return explain(stream, "some of its replicas are unreachable");
        }
    }

    record CandidateWithTemporaryTags(StreamId stream, List<ServerName> servers) implements HomeObstacleWarning {
        @Override
        public String text() {
            return explain(
                    stream,
                    Messages.format(
                            "a replica could be assigned to a server that still has temporary tags (%s)", servers));
        }
    }

    private static String explain(StreamId stream, String cause) {
        return Messages.format("Stream `%s` cannot return to its preferred placement yet: %s.", stream, cause);
    }
}
