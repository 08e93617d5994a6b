package io.stretchc.recovery.run.calls;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.recovery.repair.Repair;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Call.Reply;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Joins the calls of a {@link Repair}'s actions into one. */
public final class RemedyCall {
    private record Part(Optional<StreamId> stream, Call call) {}

    private RemedyCall() {}

    /** Returns empty if one of the actions cannot be called in the snapshot. */
    public static Optional<Call> of(Repair remedy, ActionCalls calls) {
        var parts = new ArrayList<Part>();
        for (Action action : remedy.actions()) {
            Optional<Call> call = action.accept(calls);
            if (call.isEmpty()) {
                return Optional.empty();
            }
            parts.add(new Part(Optional.ofNullable(action.stream()), call.get()));
        }
        Duration longest = Collections.max(
                parts.stream().map(part -> part.call().retryInterval()).toList());
        return Optional.of(new Call(
                parts.stream().map(part -> part.call().detail()).collect(Collectors.joining(", ")),
                Objects.requireNonNullElse(remedy.effectTime(), longest),
                () -> make(parts),
                parts.stream()
                        .flatMap(part -> part.call().streamsToSave().stream())
                        .toList()));
    }

    /** The reply is the first failure, if there is one. */
    private static Reply make(List<Part> parts) throws QueryFault {
        var failures = new LinkedHashMap<Optional<StreamId>, Reply>();
        var texts = new LinkedHashSet<String>();
        for (Part part : parts) {
            if (!failures.containsKey(part.stream())) {
                Reply reply = part.call().make();
                texts.add(reply.text());
                if (!reply.mayHaveSucceeded()) {
                    failures.put(part.stream(), reply);
                }
            }
        }
        return failures.values().stream().findFirst().orElseGet(() -> Reply.success(String.join("; ", texts)));
    }
}
