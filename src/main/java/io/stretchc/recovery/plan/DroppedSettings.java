package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.ConsumerEdit;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.Stream;

/**
 * The settings of a stream and its consumers that the previous topology declared and the new one omits. A plan returns them to their
 * defaults, whereas it leaves alone what neither topology declares.
 */
public record DroppedSettings(
        StreamId stream, @JsonProperty("settings") List<String> settings) {
    /** Finds them for all streams that both topologies declare. */
    public static List<DroppedSettings> between(ResolvedTopology before, ResolvedTopology after) {
        var previous = new HashMap<StreamId, StreamSpec>();
        before.source().streams().forEach(spec -> previous.put(StreamId.of(spec), spec));
        var found = new ArrayList<DroppedSettings>();
        for (StreamSpec spec : after.source().streams()) {
            StreamSpec old = previous.get(StreamId.of(spec));
            List<String> settings = old == null || old.equals(spec)
                    ? List.of()
                    : Stream.concat(
                                    StreamEdit.droppedSettings(old, spec).stream(),
                                    ConsumerEdit.droppedSettings(old, spec).stream())
                            .toList();
            if (!settings.isEmpty()) {
                found.add(new DroppedSettings(StreamId.of(spec), settings));
            }
        }
        return List.copyOf(found);
    }
}
