package io.stretchc.language.topology;

import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.StreamPath;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A stream as declared in the topology.
 *
 * @param placement where its replicas may be placed; null for anywhere
 * @param consumers its declared consumers, including those that must not exist
 * @param isMirrored whether the standby site mirrors it, if the topology has {@link Mirroring}
 * @param renamedFrom the stream that it replaces: its name, or {@code ACCOUNT/STREAM} in another account; null if none
 */
public record StreamSpec(
        StreamName name,
        AccountName account,
        Presence presence,
        int replicas,
        @Nullable PlacementName placement,
        Config config,
        List<ConsumerSpec> consumers,
        boolean isMirrored,
        @Nullable String renamedFrom) {

    /** The other settings of the stream, with accessors for those that many rules need. */
    public record Config(DeclaredSettings settings) {
        public List<String> subjects() {
            return JsonText.texts(settings.get("subjects"));
        }

        public String retention() {
            return settings.text("retention");
        }

        public String storage() {
            return settings.text("storage");
        }

        /** Returns the size limit; 0 if there is none. */
        public long maxBytes() {
            return Math.max(0, settings.number("max_bytes"));
        }

        public @Nullable Origin mirror() {
            return settings.blocks("mirror").stream()
                    .map(Origin::new)
                    .findFirst()
                    .orElse(null);
        }

        public List<Origin> sources() {
            return settings.blocks("sources").stream().map(Origin::new).toList();
        }

        /** Returns the mirrored stream, or else the sources. */
        public List<Origin> origins() {
            Origin mirror = mirror();
            return mirror == null ? sources() : List.of(mirror);
        }

        /** Returns the value of a field of {@code consumer_limits}; 0 if it is not stated. */
        public long consumerLimit(String name) {
            return settings.get("consumer_limits").path(name).asLong();
        }
    }

    /** The stream that a mirror or source copies. */
    public record Origin(DeclaredSettings settings) {
        public String name() {
            return settings.text("name");
        }

        /** Returns whether it is in the same account and JetStream domain as the stream that copies it. */
        public boolean isLocal() {
            return !settings.isSet("domain") && !settings.isSet("external");
        }
    }

    /** Returns {@code ACCOUNT/STREAM}, or only the name if the stream lacks its account. */
    public String qualifiedName() {
        return StreamPath.of(account.text(), name.text());
    }

    /** Returns the subjects that the stream stores. Without subjects and origins, that is its name. */
    public List<String> storedSubjects() {
        List<String> subjects = config.subjects();
        return subjects.isEmpty() && config.origins().isEmpty() ? List.of(name.text()) : subjects;
    }

    /** Returns the value of its setting {@code placement_cluster}; see {@link Topology#placementCluster}. */
    Optional<String> ownPlacementCluster() {
        return Optional.of(config.settings().text("placement_cluster")).filter(cluster -> !cluster.isEmpty());
    }

    /** Returns the consumers that must exist. */
    public List<ConsumerSpec> presentConsumers() {
        return consumers.stream()
                .filter(consumer -> consumer.presence() == Presence.PRESENT)
                .toList();
    }

    public Optional<ConsumerSpec> consumer(String consumerName) {
        return consumers.stream()
                .filter(consumer -> consumer.name().equals(consumerName))
                .findFirst();
    }

    public StreamSpec withId(AccountName otherAccount, StreamName otherName) {
        return new StreamSpec(
                otherName, otherAccount, presence, replicas, placement, config, consumers, isMirrored, renamedFrom);
    }

    /** Returns a copy that knows its account, and the one that it moves from, under other names. */
    public StreamSpec withAccounts(UnaryOperator<AccountName> translation) {
        String former = renamedFrom;
        if (former != null && former.contains("/")) {
            int slash = former.lastIndexOf('/');
            former = translation
                            .apply(new AccountName(former.substring(0, slash)))
                            .text()
                    + former.substring(slash);
        }
        return new StreamSpec(
                name, translation.apply(account), presence, replicas, placement, config, consumers, isMirrored, former);
    }

    /** Returns a copy with other settings. */
    public StreamSpec withSettings(DeclaredSettings settings) {
        return new StreamSpec(
                name, account, presence, replicas, placement, new Config(settings), consumers, isMirrored, renamedFrom);
    }

    public StreamSpec withoutConsumers() {
        return new StreamSpec(name, account, presence, replicas, placement, config, List.of(), isMirrored, renamedFrom);
    }
}
