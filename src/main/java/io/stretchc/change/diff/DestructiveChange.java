package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.text.Messages;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The changes of a topology after which nats-server deletes existing streams, or no longer serves them. The effect and
 * the remedy of each are in {@code transitions.txt}, under the name of its constant.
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

    /** The servers on which the change puts streams at risk. */
    enum AffectedServers {
        /** Every changed server, if the cluster has any stream. */
        ALL,
        /** The servers that host a replica. */
        WITH_REPLICAS,
        /** The servers that host a stream with fewer than three peers. */
        NEEDED_FOR_QUORUM,
        /** The servers that store more than their new limit. */
        OVER_LIMIT
    }

    private final List<String> settings;
    private final Set<How> how;
    final AffectedServers affectedServers;
    private final String effect;
    private final String remedy;

    /**
     * Creates a constant.
     *
     * @param settings the kinds of settings whose change indicates it, joined by commas; empty if no setting does
     */
    DestructiveChange(String settings, Set<How> how, AffectedServers affectedServers) {
        this.settings = List.of(settings.split(", ", -1));
        this.how = how;
        this.affectedServers = affectedServers;
        String text = PackagedText.read("change/diff/transitions.txt")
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

    /** Describes the risk for the streams of these servers or accounts. */
    StreamsAtRisk describeFor(Collection<?> affected) {
        return new StreamsAtRisk(effect.replace("{}", Messages.quoteAll(affected)), remedy);
    }
}
