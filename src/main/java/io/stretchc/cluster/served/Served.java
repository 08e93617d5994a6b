package io.stretchc.cluster.served;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.Stored;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one server serves at one moment, by its own report.
 *
 * @param process the server id, which is new at each start
 * @param loadedAt when the process last loaded its configuration, by its own clock; null if it has not reported that
 * @param accounts the accounts that have JetStream on it
 * @param routes the servers to which it has a route
 * @param gateways the clusters to which it has a gateway
 */
public record Served(
        @JsonProperty("server") ServerName server,
        @JsonProperty("process") String process,

        @JsonProperty("loaded_at") @Stored(optional = true) @Nullable
        Instant loadedAt,

        @JsonProperty("jetstream") @Stored(optional = true) boolean hasJetStream,
        @JsonProperty("accounts") @Stored(optional = true) List<String> accounts,
        @JsonProperty("routes") @Stored(optional = true) List<String> routes,
        @JsonProperty("gateways") @Stored(optional = true) List<String> gateways,
        @JsonProperty("logins") Logins logins,
        @JsonProperty("streams") @Stored(optional = true) List<ServedStream> streams) {

    /** Creates the record of a server of which only the identity is known. */
    public static Served nothing(ServerName server) {
        return new Served(
                server,
                "",
                null,
                /* hasJetStream= */ false,
                List.of(),
                List.of(),
                List.of(),
                Logins.UNKNOWN,
                List.of());
    }

    public Served withStreams(List<ServedStream> others) {
        return new Served(server, process, loadedAt, hasJetStream, accounts, routes, gateways, logins, others);
    }

    /** Divides the record into parts with at most this many streams and consumers, which {@link #join} reverses. */
    public List<Served> divide(int maxSize) {
        var parts = new ArrayList<Served>();
        var part = new ArrayList<ServedStream>();
        int size = 0;
        for (ServedStream stream : streams) {
            List<ServedStream.Consumer> rest = stream.consumers();
            do {
                if (size >= maxSize) {
                    parts.add(withStreams(List.copyOf(part)));
                    part.clear();
                    size = 0;
                }
                int count = Math.min(rest.size(), Math.max(1, maxSize - size - 1));
                part.add(stream.withConsumers(rest.subList(0, count)));
                size += 1 + count;
                rest = rest.subList(count, rest.size());
            } while (!rest.isEmpty());
        }
        parts.add(withStreams(List.copyOf(part)));
        return parts;
    }

    /** Adds the streams and consumers of the next part. */
    public Served join(Served next) {
        var joined = new LinkedHashMap<AssetId, ServedStream>();
        Stream.concat(streams.stream(), next.streams.stream())
                .forEach(stream -> joined.merge(
                        stream.id(),
                        stream,
                        (first, second) -> first.withConsumers(
                                Stream.concat(first.consumers().stream(), second.consumers().stream())
                                        .toList())));
        return withStreams(List.copyOf(joined.values()));
    }

    /** Returns whether the server has neither restarted nor reloaded between the two readings. */
    public boolean isSameLoadAs(Served other) {
        return process.equals(other.process) && Objects.equals(loadedAt, other.loadedAt);
    }
}
