package io.stretchc.cluster.snapshot;

import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.Topology;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JetStream limits of the accounts and servers of a cluster, with their use. In operator mode, servers report those of
 * the accounts; otherwise the topology declares them.
 */
public final class JetStreamLimits {

    /**
     * The most consumers that a stream can have.
     *
     * @param setting the limit that decides, as a phrase
     */
    public record ConsumerLimit(long count, String setting) {}

    private final SortedMap<String, AccountState> accounts = new TreeMap<>();

    public JetStreamLimits(Topology topology, ClusterSnapshot snapshot) {
        this(topology.access().accounts(), snapshot);
    }

    public JetStreamLimits(List<AccountSpec> declared, ClusterSnapshot snapshot) {
        Map<String, List<StreamState>> streams =
                snapshot.streams().stream().collect(Collectors.groupingBy(StreamState::account));
        for (AccountSpec account : declared) {
            String name = account.name().text();
            AccountTier tier = AccountTier.declaredBy(account);
            if (tier.hasLimits()) {
                accounts.put(
                        name,
                        new AccountState(name, name, AccountState.Status.ACTIVE, null, List.of(tier), List.of())
                                .withUsageOf(streams.getOrDefault(name, List.of())));
            }
        }
        snapshot.accounts().stream()
                .filter(AccountState::isActive)
                .forEach(account -> accounts.put(account.id(), account));
    }

    /** Returns the accounts that have limits. Those of an account that is not active are unknown. */
    public Collection<AccountState> accounts() {
        return Collections.unmodifiableCollection(accounts.values());
    }

    public Optional<AccountState> account(String id) {
        return Optional.ofNullable(accounts.get(id));
    }

    public Optional<AccountTier> tierFor(String account, int replicas) {
        return account(account).flatMap(state -> state.tierFor(replicas));
    }

    public AssetLimits assetLimits(String account, int replicas) {
        return tierFor(account, replicas).map(AccountTier::perAsset).orElse(AssetLimits.NONE);
    }

    /** Returns the lower limit of the stream and its account. The default of the server applies if neither has one. */
    public Optional<ConsumerLimit> consumerLimit(String account, ParsedStreamConfig stream, ServerLimits server) {
        return Stream.of(
                        new ConsumerLimit(stream.maxConsumers(), "`max_consumers` of the stream"),
                        new ConsumerLimit(
                                assetLimits(account, stream.replicas()).maxConsumers(),
                                "`max_consumers` of its account"))
                .filter(limit -> limit.count() > 0)
                .min(Comparator.comparingLong(ConsumerLimit::count))
                .or(() -> Optional.of(new ConsumerLimit(
                                server.defaultMaxConsumers(), "`default_max_consumers` of the servers"))
                        .filter(limit -> limit.count() > 0));
    }

    /** Counts the replicated streams and consumers of each server, as {@code max_ha_assets} does. */
    public static SortedMap<ServerName, Integer> countHaAssets(Collection<StreamState> streams) {
        var counts = new TreeMap<ServerName, Integer>();
        streams.stream()
                .flatMap(stream -> Stream.concat(
                        Stream.of(stream.members()), stream.consumers().stream().map(ConsumerState::members)))
                .filter(members -> members.size() > 1)
                .flatMap(List::stream)
                .flatMap(member -> Stream.ofNullable(member.name()))
                .forEach(server -> counts.merge(server, 1, Integer::sum));
        return counts;
    }

    /** Counts a stream and those of its consumers that have a replica on each of its servers; 0 for one replica. */
    public static int countHaAssets(StreamState stream, int replicas) {
        long consumers = stream.consumers().stream()
                .filter(consumer -> consumer.durable() && (consumer.replicas() == 0 || consumer.replicas() >= replicas))
                .count();
        return replicas > 1 ? 1 + (int) consumers : 0;
    }

    /** Sums the {@code max_bytes} that the streams with this storage reserve on each server. */
    public static SortedMap<ServerName, Long> sumReservations(Collection<StreamState> streams, String storage) {
        var reserved = new TreeMap<ServerName, Long>();
        for (StreamState stream : streams) {
            if (stream.config().storage().equals(storage)) {
                long bytes = stream.config().parsed().maxBytes();
                stream.live().replicas().forEach(replica -> reserved.merge(replica.server(), bytes, Long::sum));
            }
        }
        return reserved;
    }
}
