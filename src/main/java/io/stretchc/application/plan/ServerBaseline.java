package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.GitHistory;
import io.stretchc.application.session.TopologyLoader;
import io.stretchc.change.diff.LiveMatch;
import io.stretchc.change.diff.LiveMatch.Verdict;
import io.stretchc.change.diff.ServerChange;
import io.stretchc.change.diff.ServerChange.Effect;
import io.stretchc.change.diff.TopologyComparison;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.cluster.status.ReplacementResolver;
import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.importer.ServerConf;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.ObservedConfiguration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Works out which configuration each server runs, and from that, how it must change. {@code --from} is only a hint. For
 * each running server, the first of these that applies is its baseline:
 *
 * <ol>
 *   <li>The target topology, if the server's digest confirms it. The server needs no change.
 *   <li>{@code --from}, if the digest confirms that.
 *   <li>An earlier Git revision of {@code --from}, if the server last loaded its configuration while that revision was
 *       current, and reports nothing that contradicts it. This finds unapplied commits even without a digest.
 *   <li>{@code --from}, if the server reports nothing that contradicts it.
 *   <li>What the server reports. If only its digest differs, the setting is unknown and the server restarts.
 * </ol>
 */
final class ServerBaseline {
    private final Console console;
    private final TopologyComparison comparison;
    private final ClusterSnapshot seen;
    private final ResolvedTopology target;
    private final Map<ServerName, LiveMatch> againstTarget;
    private final SortedSet<ServerName> confirmed = new TreeSet<>();
    private final SortedSet<ServerName> contradicting = new TreeSet<>();
    private final SortedMap<String, List<ServerName>> onEarlierRevision = new TreeMap<>();
    private final Map<String, Optional<Candidate>> revisions = new HashMap<>();

    /** A topology that servers may run: how they match it, and how the target differs from it. */
    private record Candidate(Map<ServerName, LiveMatch> matches, Map<ServerName, ServerChange> changes) {}

    ServerBaseline(Console console, ClusterSnapshot seen, ResolvedTopology target) {
        this.console = console;
        this.comparison = Comparisons.of(console);
        this.seen = seen;
        this.target = target;
        this.againstTarget = LiveMatch.of(comparison, seen, target);
        againstTarget.forEach((server, match) -> {
            if (match.verdict() == Verdict.CONFIRMED) {
                confirmed.add(server);
            }
        });
    }

    /** The changes of all servers, given the topology that {@code --from} names. */
    List<ServerChange> changesFrom(String name, ResolvedTopology from) {
        Map<ServerName, LiveMatch> againstFrom = LiveMatch.of(comparison, seen, from);
        GitHistory history = GitHistory.of(name);
        var changes = new ArrayList<ServerChange>();
        for (ServerChange declared : comparison.servers(from, target)) {
            LiveMatch live = againstTarget.get(declared.name());
            LiveMatch claimed = againstFrom.get(declared.name());
            changes.add(live == null ? declared : change(declared, live, Optional.ofNullable(claimed), history));
        }
        report(name);
        return changes;
    }

    private ServerChange change(
            ServerChange declared, LiveMatch live, Optional<LiveMatch> claimed, GitHistory history) {
        ServerName server = declared.name();
        if (live.verdict() == Verdict.CONFIRMED) {
            return live.difference();
        }
        if (claimed.isEmpty()) {
            return declared; // it has joined since, and restarts with its configuration
        }
        if (claimed.get().verdict() == Verdict.CONFIRMED) {
            confirmed.add(server);
            return declared;
        }
        Optional<ServerChange> fromEarlier = changeFromEarlierRevision(declared, history);
        if (fromEarlier.isPresent()) {
            return fromEarlier.get();
        }
        if (!contradicts(claimed.get())) {
            return declared;
        }
        contradicting.add(server);
        return contradicts(live) ? live.addTo(declared) : declared;
    }

    private Optional<ServerChange> changeFromEarlierRevision(ServerChange declared, GitHistory history) {
        ServerName server = declared.name();
        String revision = seen.server(server)
                .flatMap(ServerBaseline::loadTime)
                .flatMap(history::supersededVersionAt)
                .orElse(null);
        Candidate earlier = revision == null
                ? null
                : revisions.computeIfAbsent(revision, this::load).orElse(null);
        if (revision == null || earlier == null) {
            return Optional.empty();
        }
        LiveMatch match = earlier.matches().get(server);
        ServerChange change = earlier.changes().get(server);
        if (match == null || contradicts(match) || change == null || change.equals(declared)) {
            return Optional.empty();
        }
        if (match.verdict() != Verdict.CONFIRMED && change.effect().compareTo(declared.effect()) < 0) {
            return Optional.empty(); // a load time alone is too weak a reason to plan less
        }
        onEarlierRevision.computeIfAbsent(revision, key -> new ArrayList<>()).add(server);
        return Optional.of(change);
    }

    /** When a server last loaded its configuration; empty if it did not report a valid time. */
    private static Optional<Instant> loadTime(ServerState server) {
        try {
            return Optional.ofNullable(server.now().configured())
                    .map(time -> OffsetDateTime.parse(time).toInstant());
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Reads an earlier revision; empty if this version of stretchc finds errors in it. */
    private Optional<Candidate> load(String revision) {
        CheckedTopology checked = TopologyLoader.load(
                        console, revision, target.backbone().version())
                .checked();
        return Optional.ofNullable(checked.failed() ? null : checked.topology())
                .map(topology -> ReplacementResolver.of(topology, seen).topology())
                .map(topology -> new Candidate(
                        LiveMatch.of(comparison, seen, topology),
                        comparison.servers(topology, target).stream()
                                .collect(Collectors.toMap(ServerChange::name, Function.identity()))));
    }

    /** The changes of all servers, given the configuration files that {@code --from} names. */
    List<ServerChange> changesFrom(String name, List<ServerConf> files, List<ServerChange> declaredChanges) {
        var digests = new HashMap<String, String>();
        files.stream().filter(file -> file.digest() != null).forEach(file -> digests.put(file.name(), file.digest()));
        var changes = new ArrayList<ServerChange>();
        for (ServerChange declared : declaredChanges) {
            LiveMatch live = againstTarget.get(declared.name());
            changes.add(
                    live == null
                            ? declared
                            : change(
                                    declared,
                                    live,
                                    Optional.ofNullable(
                                            digests.get(declared.name().text()))));
        }
        report(name);
        return changes;
    }

    private ServerChange change(ServerChange declared, LiveMatch live, Optional<String> fileDigest) {
        ServerName server = declared.name();
        Optional<String> runningDigest =
                seen.server(server).map(state -> state.now().configDigest());
        if (live.verdict() == Verdict.CONFIRMED) {
            return live.difference();
        }
        if (runningDigest.isEmpty() || fileDigest.isEmpty()) {
            return live.differsOnlyByDigest() ? declared : live.addTo(declared);
        }
        if (runningDigest.equals(fileDigest)) {
            confirmed.add(server);
            return declared;
        }
        contradicting.add(server);
        return contradicts(live) ? live.addTo(declared) : declared;
    }

    /** A topology that accepts IV108 declares that its servers run other files than the compiled ones. */
    private boolean contradicts(LiveMatch match) {
        boolean acceptsOtherDigests = target.source().accepted().contains(Invariant.IV108.name());
        return match.verdict() == Verdict.CONTRADICTED && !(acceptsOtherDigests && match.differsOnlyByDigest());
    }

    private void report(String from) {
        onEarlierRevision.forEach((revision, servers) -> console.say(Messages.text("""
                %s last loaded [its|their] configuration before `%s` was committed. The plan starts from `%s`
                there.""", servers, from, revision)));
        if (!contradicting.isEmpty()) {
            console.say(Messages.text("""
                    %s [does|do] not run `%s`. The plan starts from the configuration that is running
                    there.""", contradicting, from));
        }
    }

    /** Says which servers stay unchanged although their whole configuration could not be compared. */
    Optional<String> unchecked(Collection<ServerChange> changes) {
        List<ServerState> servers = changes.stream()
                .filter(change -> change.effect() == Effect.NONE && !confirmed.contains(change.name()))
                .flatMap(change -> seen.server(change.name()).stream())
                .toList();
        if (servers.isEmpty()) {
            return Optional.empty();
        }
        boolean hasDigests = servers.stream().allMatch(server -> server.now().configDigest() != null);
        String cause = hasDigests
                ? "Their digest could not be compared: that needs every variable and included file of the configuration."
                : "nats-server reports a digest of its configuration only from 2.11 on.";
        return Optional.of(
                Messages.text("""
                Not checked on %s: users, permissions, secrets and other settings that a server does not report.
                %s""", servers.stream().map(ServerState::name).toList(), cause));
    }

    /** What these servers run now, which {@code apply} checks before it replaces their configurations. */
    List<ObservedConfiguration> observed(Collection<ServerName> servers) {
        return servers.stream()
                .distinct()
                .sorted()
                .flatMap(name -> seen.server(name).stream())
                .flatMap(server -> Optional.ofNullable(againstTarget.get(server.name()))
                        .map(match -> ObservedConfiguration.of(server, match.reportedDifferences()))
                        .stream())
                .toList();
    }
}
