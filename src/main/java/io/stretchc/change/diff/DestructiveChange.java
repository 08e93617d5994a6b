package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.template.PackagedText;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The changes of a topology after which nats-server deletes streams that are there, or no longer serves them. What each does
 * stands in {@code transitions.txt}.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists and sets are never changed
enum DestructiveChange {
    GATEWAY("gateway, gateway.gateways.*", EnumSet.of(How.ADDED), AffectedServers.ALL),
    INTO_A_CLUSTER("cluster", EnumSet.of(How.ADDED), AffectedServers.ALL),
    OUT_OF_A_CLUSTER("cluster", EnumSet.of(How.REMOVED), AffectedServers.ALL),
    JETSTREAM("jetstream", EnumSet.of(How.REMOVED), AffectedServers.WITH_REPLICAS),
    STORE_DIR("jetstream.store_dir", EnumSet.allOf(How.class), AffectedServers.NEEDED_FOR_QUORUM),
    LIMIT(
            "jetstream.max_file_store, jetstream.max_memory_store",
            EnumSet.of(How.ADDED, How.LOWERED),
            AffectedServers.OVER_LIMIT),
    ACCOUNT("", EnumSet.noneOf(How.class), AffectedServers.ALL);

    /** The servers on which streams suffer from it. */
    enum AffectedServers {
        /** All that change, as soon as there is a stream anywhere. */
        ALL,
        /** Those that hold a copy. */
        WITH_REPLICAS,
        /** Those that hold a copy of a stream that has no majority elsewhere. */
        NEEDED_FOR_QUORUM,
        /** Those that store more than their new limit. */
        OVER_LIMIT
    }

    private final List<String> settings;
    private final Set<How> how;
    final AffectedServers affectedServers;
    private final String effect;
    private final String remedy;

    /**
     * A transition.
     *
     * @param settings the kinds of settings that show it; empty if settings alone do not
     */
    DestructiveChange(String settings, Set<How> how, AffectedServers affectedServers) {
        this.settings = List.of(settings.split(", ", -1));
        this.how = how;
        this.affectedServers = affectedServers;
        String text = PackagedText.of("change/diff/transitions.txt")
                .split("\n" + name() + "\n", 2)[1]
                .split("\n\n", 2)[0];
        String[] parts = text.strip().replace('\n', ' ').split(" Way out: ", 2);
        effect = parts[0];
        remedy = parts[1];
    }

    boolean appliesTo(ServerChange server) {
        return server.settings().stream()
                .anyMatch(s -> settings.contains(s.change().kind())
                        && how.contains(s.change().how()));
    }

    /** What it does to the streams of these servers or accounts. */
    StreamsAtRisk describeFor(Collection<?> affected) {
        return new StreamsAtRisk(effect.replace("{}", Messages.all(affected)), remedy);
    }
}
