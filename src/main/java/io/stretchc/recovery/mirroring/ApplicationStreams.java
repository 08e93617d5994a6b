package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.RequiredLimits;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.mirroring.UnsupportedSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Presence;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the streams that applications have created in the accounts that mirror all, and gives each a declaration. That of an
 * open stream is its configuration. A closed one has what it lacks of that in its metadata.
 */
public record ApplicationStreams(MirroredTopology topology, MirroredState state) {
    private static final UnsupportedSetting PLACEMENT =
            new UnsupportedSetting("placement", "it may select no server of the other site");
    private static final UnsupportedSetting REPLICAS =
            new UnsupportedSetting(StreamRequest.REPLICAS, "the other site has too few servers");

    /** Returns the topology with the streams that have a mirror, or can get one. */
    public MirroredTopology addToTopology() {
        if (topology.applicationAccounts().isEmpty()) {
            return topology;
        }
        return topology.withApplicationStreams(findIds().stream()
                .filter(id -> isManaged(id) || findUnsupported(id).isEmpty())
                .flatMap(id -> findModel(id).stream())
                .map(ApplicationStreams::declare)
                .toList());
    }

    /** Returns all such streams of the reachable sites. */
    public SortedSet<StreamId> findIds() {
        Set<String> accounts =
                topology.applicationAccounts().stream().map(AccountName::text).collect(Collectors.toSet());
        Set<StreamId> declared =
                topology.declared().streamEntries().stream().map(StreamId::of).collect(Collectors.toSet());
        return state.sites().values().stream()
                .flatMap(site -> site.streams().values().stream()
                        .filter(stream -> accounts.contains(stream.id().account()) && !declared.contains(stream.id()))
                        .filter(stream -> stream.holdsApplicationData(site.site())))
                .map(SiteStream::id)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the settings of a stream of the primary that keep it from getting a mirror. */
    public List<UnsupportedSetting> findUnsupported(StreamId id) {
        return findModel(id).map(this::findUnsupported).orElse(List.of());
    }

    private List<UnsupportedSetting> findUnsupported(SiteStream stream) {
        StreamSpec declaration = declare(stream);
        var found = new ArrayList<>(
                UnsupportedSetting.ofStream(declaration.config().settings().toTree()));
        new RequiredLimits(topology.declared()).findEvicting(declaration).ifPresent(found::add);
        if (ApiValues.isSet(
                "placement", JsonText.parseOrMissing(stream.config()).path("placement"))) {
            found.add(PLACEMENT);
        }
        if (topology.declared().sites().stream().anyMatch(site -> site.servers().size() < declaration.replicas())) {
            found.add(REPLICAS);
        }
        return found;
    }

    private boolean isManaged(StreamId id) {
        return findForms(id).anyMatch(ApplicationStreams::hasOpenSettings);
    }

    private static boolean hasOpenSettings(SiteStream stream) {
        return stream.metadata().containsKey(StreamForms.OPEN_SETTINGS_KEY);
    }

    /** Returns the form that decides on the settings. No replica reports those of a stream that is only listed. */
    private Optional<SiteStream> findModel(StreamId id) {
        return findForms(id)
                .filter(stream -> JsonText.parseOrMissing(stream.config()).has("storage"))
                .findFirst();
    }

    /** Returns the stream of the primary first. */
    private Stream<SiteStream> findForms(StreamId id) {
        SiteName primary = state.roles()
                .map(SiteRoles::primary)
                .orElse(topology.mirroring().primary());
        return Stream.of(primary, topology.otherSite(primary)).flatMap(site -> state.find(site, id).stream());
    }

    private static StreamSpec declare(SiteStream stream) {
        JsonNode config = JsonText.parseOrMissing(stream.config());
        ObjectNode settings = findStatedSettings(config);
        if (hasOpenSettings(stream)
                && !stream.acceptsWrites()
                && JsonText.parseOrMissing(stream.metadata().getOrDefault(StreamForms.OPEN_SETTINGS_KEY, ""))
                        instanceof ObjectNode open) {
            settings.remove(StreamForms.ROLE_SETTINGS).setAll(open);
        }
        ObjectNode open = settings.objectNode();
        StreamForms.ROLE_SETTINGS.stream().filter(settings::has).forEach(name -> open.set(name, settings.get(name)));
        ObjectNode metadata = settings.putObject("metadata");
        new TreeMap<>(stream.metadata()).forEach((key, value) -> {
            if (!key.startsWith("_nats.") && !RoleChanges.RECORD_SETTINGS.contains("metadata." + key)) {
                metadata.put(key, value);
            }
        });
        metadata.put(StreamForms.OPEN_SETTINGS_KEY, JsonText.toLine(open));
        return new StreamSpec(
                new StreamName(stream.id().name()),
                new AccountName(stream.id().account()),
                Presence.PRESENT,
                Math.max(1, config.path(StreamRequest.REPLICAS).asInt()),
                null,
                new StreamSpec.Config(new DeclaredSettings(settings, Map.of())),
                List.of(),
                /* isMirrored= */ true,
                /* renamedFrom= */ null);
    }

    private static ObjectNode findStatedSettings(JsonNode config) {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        config.forEachEntry((name, value) -> {
            if (ApiValues.isSet(name, value)
                    && !List.of("name", StreamRequest.REPLICAS, "placement").contains(name)) {
                ObjectNode target = SettingTable.STREAM.find(name).isPresent()
                        ? settings
                        : settings.withObjectProperty(DeclaredSettings.EXTRA);
                target.set(name, value);
            }
        });
        return settings;
    }
}
