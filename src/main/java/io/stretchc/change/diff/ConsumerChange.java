package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.ConsumerDifference;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What a change of the topology means for a declared consumer.
 *
 * @param settings the settings that differ, for an update or a recreation
 */
public record ConsumerChange(
        String name,
        ConsumerDifference.Kind kind,
        List<SettingChange> settings,
        @JsonIgnore boolean narrowsFilter) {
    /** Returns the values that an acknowledgement of these changes covers. */
    static List<?> facts(List<ConsumerChange> changes) {
        return changes.stream()
                .map(change -> List.of(change.name(), change.kind(), change.settings()))
                .toList();
    }

    static ConsumerChange of(ConsumerDifference difference) {
        List<SettingChange> settings = difference.changes().stream()
                .flatMap(change -> change.details().stream())
                .toList();
        return new ConsumerChange(difference.name(), difference.kind(), settings, difference.narrowsFilter());
    }

    /** Describes the change, as in {@code consumer `billing`: `max_deliver` `5` → `7`}. */
    public String describe() {
        String values = settings.stream().map(SettingChange::describe).collect(Collectors.joining(", "));
        return "consumer " + Messages.quote(name)
                + switch (kind) {
                    case CREATE -> " is created";
                    case UPDATE -> ": " + values;
                    case RECREATE -> " is recreated, and loses its position: " + values;
                    case DELETE -> " is deleted";
                    case UNKNOWN -> " cannot be compared: no reachable server has a replica";
                };
    }
}
