package io.stretchc.cluster.status.checks;

import static io.stretchc.cluster.status.Invariant.IV401;
import static io.stretchc.cluster.status.checks.FindingCollector.text;

import io.stretchc.cluster.snapshot.AccountState;
import io.stretchc.cluster.snapshot.AccountTier;
import io.stretchc.cluster.snapshot.JetStreamLimits;
import io.stretchc.cluster.snapshot.ServerLimits;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * Checks the limits of accounts and servers. One that rejects writes is an error. One that only rejects further streams,
 * consumers or clients is a warning, because it may be meant to be reached.
 */
final class LimitChecks {

    private final CheckContext context;
    private final FindingCollector findings;
    private final JetStreamLimits limits;

    private LimitChecks(CheckContext context, FindingCollector findings) {
        this.context = context;
        this.findings = findings;
        limits = new JetStreamLimits(context.topology().source(), context.snapshot());
    }

    static void checkLimits(CheckContext context, FindingCollector findings) {
        var checks = new LimitChecks(context, findings);
        checks.limits.accounts().forEach(account -> account.tiers().forEach(tier -> checks.checkTier(account, tier)));
        ServerLimits ofMetaLeader = ServerLimits.ofMetaLeader(context.snapshot(), context.declaredCluster());
        context.snapshot().streams().stream()
                .filter(stream -> stream.config().isKnown())
                .forEach(stream -> checks.checkStream(stream, ofMetaLeader));
        checks.checkServers();
        new ClientLimitChecks(context, findings).checkAll();
    }

    private void checkTier(AccountState account, AccountTier tier) {
        String name = Messages.quote(context.snapshot().accountName(account.id()));
        String subject = tier.name().isEmpty() ? "Account " + name : "Tier " + tier.name() + " of account " + name;
        for (String storage : ServerState.STORAGE_TYPES) {
            long limit = tier.maxBytes(storage);
            long stored = tier.used().stored(storage);
            if (limit > 0 && stored >= limit / 100.0 * ServerState.NEARLY_FULL_PERCENT) {
                findings.addAccountProblem(
                        IV401, ProblemKind.ACCOUNT_LOW, account.id(), text("""
                        %s uses %s of the %s bytes that `max_%s` allows. At the limit, its streams reject writes.""", subject, stored, limit, storage));
            }
            if (limit > 0 && tier.used().reserved(storage) >= limit) {
                findings.addAccountProblem(
                        null, ProblemKind.LIMIT_REACHED, account.id(), text("""
                        %s rejects new streams with %s storage: its streams reserve all %s bytes of `max_%s`.""", subject, storage, limit, storage));
            }
        }
        if (tier.maxStreams() > 0 && tier.used().streams() >= tier.maxStreams()) {
            findings.addAccountProblem(
                    null,
                    ProblemKind.LIMIT_REACHED,
                    account.id(),
                    text(
                            "%s rejects new streams: it has %s, and `max_streams` is %s.",
                            subject, tier.used().streams(), tier.maxStreams()));
        }
    }

    private void checkStream(StreamState stream, ServerLimits server) {
        String storage = stream.config().storage();
        limits.tierFor(stream.account(), stream.config().replicas())
                .filter(tier -> tier.isFullFor(stream))
                .ifPresent(tier ->
                        findings.addStreamProblem(IV401, ProblemKind.ACCOUNT_FULL, stream, List.of(), """
                        The stream rejects writes: its account has no room for another message within `max_%s`.""", storage));
        int consumers = stream.consumers().size();
        if (consumers > 0) {
            limits.consumerLimit(stream.account(), stream.config().parsed(), server)
                    .filter(limit -> consumers >= limit.count())
                    .ifPresent(limit -> findings.addStreamProblem(
                            null,
                            ProblemKind.CONSUMER_LIMIT_REACHED,
                            stream,
                            List.of(),
                            "The stream rejects new consumers: it has %s, and %s is %s.",
                            consumers,
                            limit.setting(),
                            limit.count()));
        }
    }

    private void checkServers() {
        List<StreamState> streams = context.snapshot().streams();
        SortedMap<ServerName, Integer> haAssets = JetStreamLimits.countHaAssets(streams);
        warnOfServers(
                "New replicated streams and consumers are rejected, because `max_ha_assets` is reached on",
                server -> isReached(
                        haAssets.getOrDefault(server.name(), 0),
                        limitsOf(server).maxHaAssets()));
        warnOfServers(
                "New clients are rejected, because `max_connections` is reached on",
                server -> limitsOf(server).reachedMaxConnections() > 0);
        for (String storage : ServerState.STORAGE_TYPES) {
            SortedMap<ServerName, Long> reserved = JetStreamLimits.sumReservations(streams, storage);
            warnOfServers(
                    text("""
                    New replicas with %s storage are rejected, because the `max_bytes` of streams reserve all of
                    `max_%s_store` on""", storage, storage),
                    server -> isReached(
                            reserved.getOrDefault(server.name(), 0L),
                            server.live().usage().limit(storage)));
        }
    }

    private ServerLimits limitsOf(ServerState server) {
        return ServerLimits.of(server, context.declaredCluster());
    }

    static boolean isReached(long used, long limit) {
        return limit > 0 && used >= limit;
    }

    private void warnOfServers(String text, Predicate<ServerState> isAtLimit) {
        findings.addProblemOfServers(
                null, ProblemKind.LIMIT_REACHED, context.membership().respondingNames(isAtLimit), text);
    }
}
