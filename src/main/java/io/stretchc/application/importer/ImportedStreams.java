package io.stretchc.application.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.importer.ClusterSelection;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.StreamConf;
import io.stretchc.importer.StreamDefinitions;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Collects the streams and consumers to import, from a running cluster and from files. */
final class ImportedStreams {
    private final List<StreamConf> streams = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();

    /** Adds the streams of a cluster, except for those that nats-server creates for MQTT. */
    void addRunning(ClusterSnapshot snapshot, ClusterSelection selection) {
        List<String> observed =
                snapshot.memberClusters().isEmpty() ? List.of(snapshot.cluster()) : snapshot.memberClusters();
        if (observed.stream().allMatch(selection::excludes)) {
            omissions.add(Messages.format(
                    "The running streams are left out: only those of cluster `%s` were observed. Connect to the cluster to import, or pass a snapshot of it.",
                    snapshot.cluster()));
            return;
        }
        if (selection.clusters().size() > 1) {
            selection.clusters().stream()
                    .filter(cluster -> !snapshot.covers(cluster))
                    .forEach(cluster -> omissions.add(Messages.format(
                            "The running streams of cluster `%s` are left out: it was not observed. Connect to the super-cluster while all its clusters run.",
                            cluster)));
        }
        for (StreamState stream : snapshot.streams()) {
            String cluster = snapshot.memberClusters().isEmpty()
                    ? snapshot.cluster()
                    : snapshot.clusterOf(stream).orElse("");
            String path = StreamPath.of(stream.account(), stream.name());
            if (stream.name().startsWith("$") || selection.excludes(cluster)) {
                continue;
            }
            if (!stream.config().isKnown()) {
                omissions.add(Messages.format("Stream `%s` is left out: no reachable server has a replica.", path));
                continue;
            }
            stream.consumers().stream()
                    .filter(ConsumerState::isListedOnly)
                    .forEach(consumer -> omissions.add(Messages.format(
                            "Consumer `%s` of `%s` is left out: no reachable server has a replica.",
                            consumer.name(), path)));
            ServerName leader = stream.live().leader();
            streams.add(new StreamConf(
                    stream.account(),
                    selection.placeIn(
                            cluster, JsonText.parseOrMissing(stream.config().json())),
                    findDeclarableConsumers(stream),
                    leader == null ? null : leader.text()));
        }
        if (!snapshot.hasAllStreamReports()
                || !snapshot.partiallyObservedServers().isEmpty()) {
            omissions.add("Streams may be missing: not all servers have reported theirs. Run this command again.");
        }
    }

    /** Clients create ephemeral consumers as they need them, and mirrors and sources create their own. */
    private static List<JsonNode> findDeclarableConsumers(StreamState stream) {
        return stream.consumers().stream()
                .filter(ConsumerState::durable)
                .map(consumer -> JsonText.parseOrMissing(consumer.json()))
                .filter(config -> !config.path("sourcing").asBoolean())
                .toList();
    }

    /**
     * Adds the streams that files define, unless they run: the running values are more exact.
     *
     * @param account the account that the user names; null for the only one of the servers that has JetStream
     * @param servers empty if the files define nothing but streams
     */
    void addDefined(StreamDefinitions definitions, @Nullable String account, List<ServerConf> servers) {
        if (definitions.isEmpty()) {
            return;
        }
        List<String> candidates = account == null ? findJetStreamAccounts(servers) : List.of(account);
        String chosen = candidates.isEmpty() ? AccountName.GLOBAL.text() : candidates.get(0);
        StreamDefinitions.Result defined = definitions.toStreams(chosen);
        Set<List<String>> running = streams.stream()
                .map(stream -> List.of(stream.account(), stream.name()))
                .collect(Collectors.toSet());
        List<StreamConf> added = defined.streams().stream()
                .filter(stream -> !running.contains(List.of(chosen, stream.name())))
                .toList();
        streams.addAll(added);
        omissions.addAll(defined.omissions());
        if (candidates.size() != 1 && !added.isEmpty()) {
            omissions.add(Messages.format(
                    "The files do not say which account has their streams, so `%s` is a guess. Name it with `--account`.",
                    chosen));
        }
    }

    /** Servers without accounts have their streams in the global one. */
    private static List<String> findJetStreamAccounts(List<ServerConf> servers) {
        var accounts = new TreeSet<String>();
        for (ServerConf server : servers) {
            ConfBlock declared = server.settings().block("accounts");
            declared.keySet().stream()
                    .filter(name -> declared.block(name).containsKey("jetstream"))
                    .forEach(accounts::add);
            if (accounts.isEmpty() && !server.settings().containsKey("operator")) {
                accounts.add(AccountName.GLOBAL.text());
            }
        }
        return List.copyOf(accounts);
    }

    StreamDefinitions.Result result() {
        return new StreamDefinitions.Result(List.copyOf(streams), List.copyOf(omissions));
    }
}
