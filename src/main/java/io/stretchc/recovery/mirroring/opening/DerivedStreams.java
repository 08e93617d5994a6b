package io.stretchc.recovery.mirroring.opening;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.JetStreamDomain;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.warning.MirroringWarning;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The streams that source or mirror a mirrored stream. They have no mirror themselves, so each site has its own, which
 * knows nothing of what the consumers in the other site have done.
 *
 * @param context the site that takes over
 */
public record DerivedStreams(StageContext context) {

    /** Names the declared ones: in the new primary, each copies messages that it has had in the former one. */
    public void addWarnings(Consumer<MirroringWarning> warnings) {
        Set<StreamId> mirrored = context.declaredStreams().stream()
                .filter(StreamSpec::isMirrored)
                .map(StreamId::of)
                .collect(Collectors.toSet());
        for (StreamSpec declared : context.declaredStreams()) {
            List<StreamId> origins = declared.config().origins().stream()
                    .flatMap(origin -> mirrored.stream()
                            .filter(id -> id.name().equals(origin.name()))
                            .filter(id -> mayRead(
                                    StreamId.of(declared), origin.settings().toTree(), id)))
                    .distinct()
                    .sorted()
                    .toList();
            if (!origins.isEmpty()) {
                warnings.accept(
                        new MirroringWarning.MessagesCopiedAgain(StreamId.of(declared), origins, context.site()));
            }
        }
        findPlaceholderReaders().forEach((stream, readers) -> {
            if (mirrored.contains(stream)) {
                warnings.accept(new MirroringWarning.MessageIdsNotRegistered(stream, readers));
            }
        });
    }

    /**
     * Returns the streams of the site, declared or not, that would copy the placeholders with which message IDs are
     * registered, by the stream that they copy. nats-server cannot pause a mirror or source.
     */
    public SortedMap<StreamId, List<StreamId>> findPlaceholderReaders() {
        List<SiteStream> streams = context.state().site(context.site()).stream()
                .flatMap(site -> site.streams().values().stream())
                .toList();
        Map<String, List<StreamId>> byName =
                streams.stream().map(SiteStream::id).collect(Collectors.groupingBy(StreamId::name));
        var readers = new TreeMap<StreamId, List<StreamId>>();
        for (SiteStream reader : streams) {
            JsonNode config = JsonText.parseOrMissing(reader.config());
            Stream.concat(
                            Stream.of(config.path("mirror")),
                            config.path("sources").valueStream())
                    .flatMap(origin -> byName.getOrDefault(origin.path("name").asText(), List.of()).stream()
                            .filter(id -> mayRead(reader.id(), origin, id) && matchesPlaceholders(origin)))
                    .distinct()
                    .forEach(id -> readers.computeIfAbsent(id, key -> new ArrayList<>())
                            .add(reader.id()));
        }
        return readers;
    }

    /** An imported API can have any prefix, so it may lead to the stream of that name in any other account. */
    private boolean mayRead(StreamId reader, JsonNode origin, StreamId candidate) {
        String api = origin.path("external").path("api").asText();
        String domain =
                JetStreamDomain.ofApiPrefix(api).orElse(origin.path("domain").asText());
        boolean isSameAccount = reader.account().equals(candidate.account());
        if (domain.isEmpty()) {
            return api.isEmpty() == isSameAccount;
        }
        return domain.equals(context.site().text()) && !reader.equals(candidate);
    }

    private static boolean matchesPlaceholders(JsonNode origin) {
        List<String> filters = origin.path("subject_transforms").isEmpty()
                ? List.of(origin.path("filter_subject").asText())
                : origin.path("subject_transforms")
                        .valueStream()
                        .map(transform -> transform.path("src").asText())
                        .toList();
        String subject = StreamForms.parkedSubject(origin.path("name").asText());
        return filters.stream().anyMatch(filter -> filter.isEmpty() || Subjects.overlap(filter, subject));
    }
}
