package io.stretchc.cluster.status.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.OriginProgress;
import io.stretchc.cluster.snapshot.OriginProgress.State;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A mirror or source, in the JSON, the metrics and the warnings of {@code status}.
 *
 * @param lag a lower bound of the messages that are still to be copied; null if it is unknown
 */
public record CopyStatus(
        @JsonProperty("account") String account,
        @JsonProperty("account_name") String accountName,
        @JsonProperty("stream") String stream,
        @JsonProperty("origin") String origin,
        @JsonProperty("state") State state,
        @JsonProperty("lag") @Nullable Long lag,
        @JsonProperty("text") String text) {

    public static List<CopyStatus> of(ClusterSnapshot snapshot) {
        return snapshot.streams().stream()
                .flatMap(stream -> progressOf(stream).stream()
                        .map(copy -> new CopyStatus(
                                stream.account(),
                                snapshot.accountName(stream.account()),
                                stream.name(),
                                copy.reported().name(),
                                copy.state(),
                                copy.missing(),
                                copy.evidence())))
                .toList();
    }

    private static List<OriginProgress> progressOf(StreamState stream) {
        return stream.live().flow() == null
                ? stream.live().origins().stream()
                        .map(OriginProgress::notCompared)
                        .toList()
                : stream.live().originProgress();
    }

    /** Returns one line for each state that is no problem, but does not show a stream to be current either. */
    public static List<String> describeUnconfirmed(List<CopyStatus> copies) {
        var lines = new ArrayList<String>();
        for (State state : List.of(State.RECONNECTING, State.CATCHING_UP, State.UNKNOWN)) {
            List<CopyStatus> matching =
                    copies.stream().filter(copy -> copy.state() == state).toList();
            if (!matching.isEmpty()) {
                CopyStatus first = matching.get(0);
                String others = matching.size() == 1
                        ? ""
                        : " "
                                + Messages.format(
                                        "`--format json` lists %s more [mirror or source|mirrors and sources] in this state.",
                                        matching.size() - 1);
                lines.add(DisplayedNames.stream(first.accountName(), first.stream()) + ": " + first.text() + others);
            }
        }
        return lines;
    }
}
