package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ClientLimits;
import io.stretchc.cluster.snapshot.ClientUsage;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ProblemKind;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Warns of the limits on connections, subscriptions and the size of messages that are reached. */
final class ClientLimitChecks {
    /** More than a server stores with the payload of a message: its subject, its time and a checksum. */
    private static final long MAX_OVERHEAD_BYTES = 256;

    private record SizeLimit(long bytes, String setting) {}

    private final CheckContext context;
    private final FindingCollector findings;
    private final SortedMap<String, ClientLimits> accountLimits;

    ClientLimitChecks(CheckContext context, FindingCollector findings) {
        this.context = context;
        this.findings = findings;
        accountLimits = ClientLimits.ofAccounts(context.topology().source(), context.snapshot());
    }

    void checkAll() {
        List<ServerState> servers = context.snapshot().servers();
        servers.stream()
                .flatMap(server -> ClientUsage.of(server).stream())
                .flatMap(usage -> usage.accounts().stream())
                .collect(Collectors.groupingBy(ClientUsage.OfAccount::account, TreeMap::new, Collectors.toList()))
                .forEach(this::checkAccount);
        warnOfServers(
                "New subscriptions are rejected, because a connection has reached `max_subscriptions` on",
                (server, usage) -> LimitChecks.isReached(
                        usage.mostSubscriptions(),
                        ClientLimits.reportedBy(server).maxSubscriptions()));
        warnOfServers(
                "The limits on connections and subscriptions may be reached unnoticed: their use was not reported by",
                (server, usage) -> !usage.isComplete());
        long maxPayload = context.snapshot().ownClusterServers().stream()
                .mapToLong(server -> ClientLimits.reportedBy(server).maxPayload())
                .filter(limit -> limit > 0)
                .min()
                .orElse(0);
        context.snapshot().streams().stream()
                .filter(stream ->
                        stream.config().isKnown() && !stream.config().subjects().isEmpty())
                .forEach(stream -> checkMessageSize(stream, maxPayload));
    }

    private void checkAccount(String account, List<ClientUsage.OfAccount> onServers) {
        ClientLimits limits = accountLimits.getOrDefault(account, ClientLimits.NONE);
        long connections =
                onServers.stream().mapToLong(ClientUsage.OfAccount::connections).sum();
        long leafNodes =
                onServers.stream().mapToLong(ClientUsage.OfAccount::leafNodes).sum();
        long subscriptions = onServers.stream()
                .mapToLong(ClientUsage.OfAccount::mostSubscriptions)
                .max()
                .orElse(0);
        warnIfReached(account, "clients: it has", connections, "max_connections", limits.maxConnections());
        warnIfReached(account, "leaf nodes: it has", leafNodes, "max_leafnodes", limits.maxLeafNodes());
        warnIfReached(
                account,
                "subscriptions of a connection: that has",
                subscriptions,
                "max_subscriptions",
                limits.maxSubscriptions());
    }

    private void warnIfReached(String account, String rejected, long used, String setting, long limit) {
        if (LimitChecks.isReached(used, limit)) {
            findings.addAccountProblem(
                    null,
                    ProblemKind.LIMIT_REACHED,
                    account,
                    FindingCollector.text(
                            "Account `%s` rejects new %s %s, and `%s` is %s.",
                            context.snapshot().accountName(account), rejected, used, setting, limit));
        }
    }

    private void warnOfServers(String text, BiPredicate<ServerState, ClientUsage> isAffected) {
        findings.addProblemOfServers(
                null,
                ProblemKind.LIMIT_REACHED,
                context.membership()
                        .respondingNames(server -> ClientUsage.of(server)
                                .filter(usage -> isAffected.test(server, usage))
                                .isPresent()),
                text);
    }

    /** No server counts the messages that were too large, so the size of those in the stream stands for that of new ones. */
    private void checkMessageSize(StreamState stream, long maxPayloadOfServers) {
        long averageSize = stream.bytes() / Math.max(1, stream.maxOverReplicas(StreamState.Replica::messages));
        Stream.of(
                        new SizeLimit(stream.config().parsed().maxMessageSize(), "its `max_msg_size`"),
                        new SizeLimit(
                                accountLimits
                                        .getOrDefault(stream.account(), ClientLimits.NONE)
                                        .maxPayload(),
                                "`max_payload` of its account"),
                        new SizeLimit(maxPayloadOfServers, "`max_payload` of a server"))
                .filter(limit -> limit.bytes() > 0 && averageSize - MAX_OVERHEAD_BYTES > limit.bytes())
                .min(Comparator.comparingLong(SizeLimit::bytes))
                .ifPresent(limit -> findings.addStreamProblem(
                        null,
                        ProblemKind.MESSAGE_SIZE_LIMIT_REACHED,
                        stream,
                        List.of(),
                        "Messages like those in the stream are rejected: these have %s bytes on average, and %s is %s.",
                        averageSize,
                        limit.setting(),
                        limit.bytes()));
    }
}
