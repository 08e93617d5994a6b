package io.stretchc.cluster.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import java.util.List;

/**
 * Recognizes the mirrors that follow the other site of mirrored clusters. The link between the sites carries no request
 * for the state of a stream, so only a command that connects to both can compare such a mirror with its origin.
 */
public final class SiteLink {
    private SiteLink() {}

    /** Returns whether a stream of the snapshot is such a mirror. */
    public static boolean isMirror(ClusterSnapshot snapshot, StreamState stream) {
        String domain = snapshot.domain();
        if (domain == null
                || snapshot.stream(stream.account(), ControlBucket.streamName(new SiteName(domain)))
                        .isEmpty()) {
            return false;
        }
        JsonNode mirror = JsonText.parseOrMissing(stream.config().json()).path("mirror");
        return mirror.path("name").asText().equals(stream.name())
                && JetStreamDomain.ofApiPrefix(mirror.at("/external/api").asText())
                        .isPresent();
    }

    /** Returns whether a stream is the {@link ControlBucket} of the snapshot's site. */
    public static boolean isControlBucket(ClusterSnapshot snapshot, StreamState stream) {
        String domain = snapshot.domain();
        return domain != null && stream.name().equals(ControlBucket.streamName(new SiteName(domain)));
    }

    /** Returns the snapshot without what these mirrors report about their origins, so that no check judges that. */
    public static ClusterSnapshot withoutOrigins(ClusterSnapshot snapshot) {
        List<StreamState> streams = snapshot.streams().stream()
                .map(stream -> isMirror(snapshot, stream)
                        ? stream.with(
                                stream.members(),
                                stream.consumers(),
                                stream.live().withoutOrigins())
                        : stream)
                .toList();
        return snapshot.with(snapshot.servers(), snapshot.meta(), streams);
    }

    /** Returns whether a stream is the {@link GuardStream} of the snapshot's site. */
    public static boolean isGuard(ClusterSnapshot snapshot, StreamState stream) {
        String domain = snapshot.domain();
        return domain != null && stream.name().equals(GuardStream.name(new SiteName(domain)));
    }
}
