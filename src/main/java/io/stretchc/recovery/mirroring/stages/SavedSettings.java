package io.stretchc.recovery.mirroring.stages;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.ByteCounts;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.SettingOverrides;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.sync.MirrorLineage;
import io.stretchc.recovery.steps.StreamId;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The {@link SettingOverrides} in the control buckets of a site. A stream without any has no record.
 *
 * @param context the site that has the records
 */
record SavedSettings(Sites sites, StageContext context) {
    private static final String KEY_PREFIX = "settings.";

    /** Leaves the rest of a bucket to the other records. */
    private static final long MAX_BYTES_PER_ACCOUNT = ControlBucket.MAX_BYTES / 2;

    /** Returns the overrides that apply to the declared streams. */
    Map<StreamId, SettingOverrides> read() throws QueryFault {
        Map<StreamId, String> records = readRecords();
        var overrides = new HashMap<StreamId, SettingOverrides>();
        for (StreamSpec declared : context.declaredStreams()) {
            Optional.ofNullable(records.get(StreamId.of(declared)))
                    .map(record -> SettingOverrides.parse(record).applicableTo(declared, context.here(declared)))
                    .filter(applicable -> !applicable.isEmpty())
                    .ifPresent(applicable -> overrides.put(StreamId.of(declared), applicable));
        }
        return overrides;
    }

    private Map<StreamId, String> readRecords() throws QueryFault {
        List<String> accounts = context.accountsWithBucket();
        List<StreamId> streams = sites.history().queryEach(accounts, this::listStreams).stream()
                .flatMap(List::stream)
                .toList();
        List<Optional<String>> texts = sites.history()
                .queryEach(streams, id -> sites.history().findRecord(context.site(), id.account(), keyOf(id)));
        var records = new HashMap<StreamId, String>();
        IntStream.range(0, streams.size())
                .forEach(i -> texts.get(i).ifPresent(text -> records.put(streams.get(i), text)));
        return records;
    }

    private List<StreamId> listStreams(String account) throws QueryFault {
        return sites.history().listRecords(context.site(), account, KEY_PREFIX + "*").stream()
                .map(key -> new StreamId(account, key.substring(KEY_PREFIX.length())))
                .toList();
    }

    private static String keyOf(StreamId stream) {
        return KEY_PREFIX + stream.name();
    }

    /**
     * Saves the overrides of the streams that accept writes in a site.
     *
     * @return why some were not saved, as sentences
     */
    List<String> saveFrom(SiteName originSite) throws QueryFault {
        Map<StreamId, SettingOverrides> found = findOverrides(originSite);
        if (found.isEmpty()) {
            return List.of();
        }
        Map<StreamId, String> saved = readRecords();
        var wanted = new TreeMap<>(saved);
        wanted.keySet()
                .retainAll(context.topology().source().streams().stream()
                        .map(StreamId::of)
                        .collect(Collectors.toSet()));
        found.forEach(
                (id, overrides) -> wanted.compute(id, (key, old) -> overrides.isEmpty() ? null : overrides.toJson()));
        var changed = new TreeSet<>(wanted.keySet());
        changed.addAll(saved.keySet());
        changed.removeIf(id -> Objects.equals(saved.get(id), wanted.get(id)));
        findReplacedOrigins(changed).forEach(changed::remove);
        List<String> oversized = findOversizedAccounts(wanted);
        changed.removeIf(id -> oversized.contains(id.account()));
        sites.history().queryEach(List.copyOf(changed), id -> write(id, Optional.ofNullable(wanted.get(id))));
        return oversized.stream()
                .map(account -> Messages.format("""
                        The stream settings of account `%s` that the topology does not declare were not saved: they exceed \
                        %s. Declare them.""", account, ByteCounts.formatMegabytes(MAX_BYTES_PER_ACCOUNT)))
                .toList();
    }

    private Map<StreamId, SettingOverrides> findOverrides(SiteName originSite) {
        List<String> accounts = context.accountsWithBucket();
        var found = new HashMap<StreamId, SettingOverrides>();
        for (StreamSpec declared : context.declaredStreams()) {
            context.state()
                    .find(originSite, StreamId.of(declared))
                    .filter(origin -> origin.acceptsWrites()
                            && !StreamForms.isOfApplication(declared)
                            && accounts.contains(origin.id().account()))
                    .ifPresent(origin ->
                            found.put(origin.id(), SettingOverrides.find(declared, origin, context.here(declared))));
        }
        return found;
    }

    /** The limits of an origin that was created again must not discard what only the mirror of the earlier one has. */
    private List<StreamId> findReplacedOrigins(Set<StreamId> streams) throws QueryFault {
        List<StageContext.Pair> pairs = context.mirrors().stream()
                .filter(pair ->
                        pair.hasLeaders() && streams.contains(pair.origin().id()))
                .toList();
        List<Boolean> areContinuous =
                sites.history().queryEach(pairs, new MirrorLineage(context, sites.history())::isContinuous);
        return IntStream.range(0, pairs.size())
                .filter(i -> !areContinuous.get(i))
                .mapToObj(i -> pairs.get(i).origin().id())
                .toList();
    }

    private static List<String> findOversizedAccounts(Map<StreamId, String> records) {
        var bytes = new TreeMap<String, Long>();
        records.forEach((id, record) -> bytes.merge(
                id.account(), (long) (keyOf(id) + record).getBytes(StandardCharsets.UTF_8).length, Long::sum));
        bytes.values().removeIf(size -> size <= MAX_BYTES_PER_ACCOUNT);
        return List.copyOf(bytes.keySet());
    }

    private StreamId write(StreamId stream, Optional<String> record) throws QueryFault {
        if (record.isPresent()) {
            sites.control().saveRecord(context.site(), stream.account(), keyOf(stream), record.get());
        } else {
            sites.control().removeRecords(context.site(), stream.account(), keyOf(stream));
        }
        return stream;
    }

    /** Saves the overrides of the primary in its standby. */
    void copyToStandby(Consumer<String> warnings) throws QueryFault {
        if (context.isStandby()) {
            saveFrom(context.otherSite()).forEach(warnings);
        }
    }
}
