package io.stretchc.recovery.mirroring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.simulate.ModelSites;
import io.stretchc.recovery.mirroring.simulate.SimulatedStream;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.function.Consumer;

/** An application that sends its stream configuration when it starts. The sites answer as nats-server does. */
record ModelApplication(ModelSites sites, StreamId stream, String config) {
    /** Returns the application whose configuration is that of a stream in site east, with some changes. */
    static ModelApplication of(ModelSites sites, StreamId stream, Consumer<ObjectNode> editor) {
        var config = (ObjectNode) JsonText.parseOrMissing(
                sites.get(ModelSites.EAST, stream).form().config());
        editor.accept(config);
        return new ModelApplication(sites, stream, JsonText.toLine(config));
    }

    /** Creates or updates the stream, and returns whether the site has accepted that. */
    @CanIgnoreReturnValue
    boolean startIn(SiteName site) {
        List<String> subjects = SiteStream.Form.parse(config).subjects();
        boolean overlaps = sites.stored(site).values().stream()
                .filter(other -> other.id.account().equals(stream.account()) && !other.id.equals(stream))
                .flatMap(other -> other.form().subjects().stream())
                .anyMatch(taken -> subjects.stream().anyMatch(subject -> Subjects.overlap(subject, taken)));
        if (!overlaps) {
            sites.stored(site)
                    .computeIfAbsent(
                            stream,
                            absent -> SimulatedStream.of(new SiteStream(stream, config, null, false, List.of())))
                    .setConfig(config);
        }
        return !overlaps;
    }

    /** A request to create the stream succeeds only if it has exactly this configuration. */
    void assertCanCreateIn(SiteName site) {
        assertThat(withoutDefaults(sites.get(site, stream).form().config())).isEqualTo(withoutDefaults(config));
    }

    private static JsonNode withoutDefaults(String config) {
        var settings = (ObjectNode) JsonText.parseOrMissing(config);
        settings.properties().removeIf(field -> !ApiValues.isSet(field.getKey(), field.getValue()));
        return settings;
    }
}
