package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.StoreCapacity;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tag;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the storage that streams and accounts reserve fits the limits of the accounts and of the servers, also
 * after the loss of a site.
 */
final class StorageRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        checkStreamsFitAccounts(topology, diagnostics);
        if (topology.membersUnclear(topology.backbone())) {
            return;
        }
        checkAccountLimitsFitServers(topology, diagnostics);
        checkUnboundedStreams(topology, diagnostics);
        if (checkStreamsFit(topology, null, diagnostics)) {
            topology.source().sites().forEach(site -> checkStreamsFit(topology, site.name(), diagnostics));
        }
    }

    /**
     * An unbounded stream can fill the servers that it shares with others. Work queues and interest streams drain
     * themselves.
     */
    private static void checkUnboundedStreams(ResolvedTopology topology, Diagnostics diagnostics) {
        boolean storesAreLimited = topology.backbone().voters().stream()
                .anyMatch(s -> Bytes.limitOrZero(s.limits().maxFileStore()) > 0);
        if (!storesAreLimited) {
            return;
        }
        topology.source().streamsByPath().forEach((path, stream) -> {
            StreamSpec.Config config = stream.config();
            boolean bounded = Stream.of("mirror", "max_msgs", "max_bytes", "max_age", "max_msgs_per_subject", "sealed")
                    .anyMatch(config.settings()::isStated);
            if (config.storage().equals("file") && config.retention().equals("limits") && !bounded) {
                diagnostics.add(Code.ST108, path.child("name"), """
                        Stream `%s` has no limits. If it fills `max_file_store`, its servers reject writes for all
                        streams.

                        Set `max_bytes`, `max_age` or `max_msgs`.""", stream.qualifiedName());
            }
        });
    }

    /**
     * A standalone server rejects an account once the limits of all accounts exceed its storage (2.12.15). A cluster
     * accepts the account, whose limit can then never be reached.
     */
    private static void checkAccountLimitsFitServers(ResolvedTopology topology, Diagnostics diagnostics) {
        List<Long> storeLimits = topology.backbone().voters().stream()
                .map(s -> Bytes.limitOrZero(s.limits().maxFileStore()))
                .toList();
        boolean hasUnlimitedStore = storeLimits.contains(0L);
        if (hasUnlimitedStore) {
            return;
        }
        long totalCapacity = storeLimits.stream().mapToLong(Long::longValue).sum();
        long promised = 0;
        List<AccountSpec> accounts = topology.source().access().accounts();
        for (int i = 0; i < accounts.size(); i++) {
            long accountLimit = Bytes.limitOrZero(accounts.get(i).jetstream().maxFile());
            promised = topology.backbone().isStandalone() ? promised + accountLimit : accountLimit;
            if (promised > totalCapacity) {
                Path path = Path.ROOT.child("accounts").at(i).child("jetstream").child("max_file");
                diagnostics.add(Code.ST107, path, """
                        The servers cannot provide the file storage of account `%s`: account limits need %s bytes,
                        but `max_file_store` totals %s bytes.

                        Lower the account's `max_file`, or raise `max_file_store` on the servers.""", accounts.get(i).name(), promised, totalCapacity);
                return;
            }
        }
    }

    /**
     * Reports the first stream that does not fit on the servers, and returns whether all fit.
     *
     * @param lost the site to leave out; null to use all servers
     */
    private static boolean checkStreamsFit(
            ResolvedTopology topology, @Nullable SiteName lost, Diagnostics diagnostics) {
        List<ServerModel> survivors = topology.backbone().voters().stream()
                .filter(s -> lost == null || !lost.equals(s.site()))
                .toList();
        var capacity = new StoreCapacity(survivors);
        for (Map.Entry<Path, StreamSpec> entry :
                topology.source().streamsByPath().entrySet()) {
            StreamSpec stream = entry.getValue();
            long maxBytes = stream.config().maxBytes();
            if (maxBytes == 0 || !stream.config().storage().equals("file")) {
                continue;
            }
            String cluster = PlacementCandidates.scopeOf(topology, stream);
            List<ServerModel> inCluster = survivors.stream()
                    .filter(server -> cluster == null || server.cluster().equals(cluster))
                    .toList();
            List<StoreCapacity.Shortage> shortages = findCandidates(topology.source(), stream, inCluster)
                    .map(w -> capacity.reserveReplicas(w, stream.replicas(), maxBytes, List.of()))
                    .orElse(List.of());
            if (!shortages.isEmpty()) {
                StoreCapacity.Shortage shortage = shortages.get(0);
                List<ServerName> full =
                        shortages.stream().map(StoreCapacity.Shortage::server).toList();
                Path path = entry.getKey().child("max_bytes");
                String opening = lost == null ? "Stream" : "If site " + Messages.quote(lost) + " is lost, stream";
                Code code = lost == null ? Code.ST107 : Code.ST105;
                long needed = shortage.needed();
                diagnostics.add(
                        code, path, """
                        %s `%s` does not fit: together with the streams before it, it reserves %s bytes on %s, where
                        `max_file_store` is %s bytes.

                        Raise `max_file_store` on these servers to at least %s bytes, or lower `max_bytes` of the
                        streams.""", opening, stream.qualifiedName(), needed, full, shortage.limit(), needed);
                return false;
            }
        }
        return true;
    }

    /** Returns the first group with enough servers for all replicas: the placement, a fallback, or a surviving site. */
    private static Optional<List<ServerName>> findCandidates(
            Topology source, StreamSpec stream, List<ServerModel> survivors) {
        var options = new ArrayList<List<ServerName>>();
        options.add(namesMatching(survivors, s -> Tag.matches(s.tags(), source.placementTags(stream))));
        source.fallbacks(stream.placement())
                .forEach(f -> options.add(namesMatching(survivors, s -> Tag.matches(s.tags(), f.tags()))));
        source.sites()
                .forEach(site ->
                        options.add(namesMatching(survivors, s -> site.name().equals(s.site()))));
        return options.stream().filter(o -> o.size() >= stream.replicas()).findFirst();
    }

    private static List<ServerName> namesMatching(List<ServerModel> servers, Predicate<ServerModel> wanted) {
        return servers.stream().filter(wanted).map(ServerModel::name).toList();
    }

    /**
     * Checks the storage that the streams of an account reserve against its limit. Creating a stream with {@code
     * max_bytes} reserves them in full, once per replica. A stream that no longer fits is rejected with 500/10047
     * (2.9.10, 2.12.15, 2.15.1); 2.10.27 can admit one more.
     */
    private static void checkStreamsFitAccounts(ResolvedTopology topology, Diagnostics diagnostics) {
        Map<AccountName, List<Map.Entry<Path, StreamSpec>>> byAccount =
                topology.source().streamsByPath().entrySet().stream()
                        .collect(Collectors.groupingBy(entry -> entry.getValue().account()));
        Path.ROOT.child("accounts").forEachItem(topology.source().access().accounts(), (account, path) -> {
            List<Map.Entry<Path, StreamSpec>> streams = byAccount.getOrDefault(account.name(), List.of());
            checkAccountLimit(
                    topology, account, streams, "file", path.child("jetstream").child("max_file"), diagnostics);
            checkAccountLimit(
                    topology,
                    account,
                    streams,
                    "memory",
                    path.child("jetstream").child("max_memory"),
                    diagnostics);
        });
    }

    private static void checkAccountLimit(
            ResolvedTopology topology,
            AccountSpec account,
            List<Map.Entry<Path, StreamSpec>> streams,
            String storage,
            Path path,
            Diagnostics diagnostics) {
        AccountSpec.JetStreamLimits limits = account.jetstream();
        Bytes limit = storage.equals("file") ? limits.maxFile() : limits.maxMemory();
        if (limit == null || limit.count() < 0) {
            return;
        }
        BigInteger reserved = BigInteger.ZERO;
        var discarding = new ArrayList<StreamSpec>();
        for (Map.Entry<Path, StreamSpec> entry : streams) {
            StreamSpec stream = entry.getValue();
            if (!stream.config().storage().equals(storage)) {
                continue;
            }
            long maxBytes = stream.config().maxBytes();
            reserved = reserved.add(BigInteger.valueOf(maxBytes).multiply(BigInteger.valueOf(stream.replicas())));
            if (maxBytes > 0 && reserved.compareTo(BigInteger.valueOf(limit.count())) > 0) {
                Path streamPath = entry.getKey().child("max_bytes");
                var link = new Link(streamPath, "this stream exceeds the limit");
                diagnostics.add(Code.ST104, path, link, """
                        Stream `%s` does not fit in its account: the account's streams reserve %s bytes of %s
                        storage (`max_bytes` times `replicas`), but its limit is %s bytes.

                        Raise the account's limit, or lower `max_bytes` of its streams.""", stream.qualifiedName(), reserved, storage, limit.count());
                return;
            }
            if (maxBytes > 0 && !stream.config().settings().isSet("discard")) {
                discarding.add(stream);
            }
        }
        checkRoomForNextMessage(topology, discarding, limit.count() - reserved.longValue(), path, diagnostics);
    }

    /**
     * A server checks the limit of the account before it discards old messages (2.15.4).
     *
     * @param discarding the streams of one account and storage that discard old messages at their {@code max_bytes}
     * @param room what the limit leaves when all streams are full
     */
    private static void checkRoomForNextMessage(
            ResolvedTopology topology, List<StreamSpec> discarding, long room, Path path, Diagnostics diagnostics) {
        long maxPayload = topology.backbone().servers().stream()
                .mapToLong(LimitRules::maxPayload)
                .filter(bytes -> bytes > 0)
                .max()
                .orElse(Integer.MAX_VALUE);
        for (StreamSpec stream : discarding) {
            long largestMessage = LongStream.of(
                            maxPayload,
                            stream.config().maxBytes(),
                            stream.config().settings().number("max_msg_size"))
                    .filter(bytes -> bytes > 0)
                    .min()
                    .orElseThrow();
            long needed = largestMessage * stream.replicas();
            if (needed > room) {
                diagnostics.add(
                        Code.ST117,
                        path,
                        """
                        Stream `%s` can reject writes instead of discarding old messages: once the streams of its account
                        are full, `%s` leaves %s bytes, and the next message can need %s.

                        Raise `%s` by at least %s bytes, or lower `max_bytes` of the streams.""",
                        stream.qualifiedName(),
                        path.segment(),
                        room,
                        needed,
                        path.segment(),
                        needed - room);
                return;
            }
        }
    }
}
