package io.stretchc.language.topology;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** A durable consumer as declared in the topology. */
public record ConsumerSpec(Presence presence, DeclaredSettings settings) {
    public static final String DURABLE_NAME = "durable_name";

    public String name() {
        return settings.text(DURABLE_NAME);
    }

    /** Returns whether the server sends the messages to a subject, as opposed to clients requesting them. */
    public boolean isPush() {
        return settings.isSet("deliver_subject");
    }

    /** Returns its subject filters under either key; none if it gets all messages. */
    public List<String> filters() {
        return filtersOf(settings::get);
    }

    /** Returns the sorted subject filters of any consumer, given the value of each of its settings. */
    public static List<String> filtersOf(Function<String, JsonNode> values) {
        return Stream.concat(
                        Stream.of(values.apply("filter_subject").asText()),
                        JsonText.texts(values.apply("filter_subjects")).stream())
                .filter(filter -> !filter.isEmpty())
                .sorted()
                .toList();
    }
}
