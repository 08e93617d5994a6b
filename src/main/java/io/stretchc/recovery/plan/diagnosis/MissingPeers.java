package io.stretchc.recovery.plan.diagnosis;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.plan.context.NonMembers;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.diagnosis.DiagnosticFinding.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Explains why declared servers are not peers of the meta group. A recovery may have removed them, in which case their
 * old disks may hold the last copy of a message. Or the topology was edited, and they are new or renamed.
 *
 * <p>nats-server does not report which peers it has removed, so only some cases can be proved. The {@link DiagnosticFinding.Kind}
 * of each server says what its classification rests on.
 */
final class MissingPeers {
    private static final Set<Kind> PROOF_OF_REMOVAL =
            EnumSet.of(Kind.REMOVED_WITH_STAND_IN, Kind.REMOVED_BUT_IN_STREAMS);

    private final PlanningContext context;

    /** The settings of the servers that report them; older snapshots have none. */
    private final List<String> reportedSettings;

    private final SortedMap<ServerName, Kind> evidence = new TreeMap<>();

    MissingPeers(PlanningContext context) {
        this.context = context;
        this.reportedSettings = context.snapshot().ownClusterServers().stream()
                .flatMap(server -> Stream.ofNullable(server.live().settings()))
                .toList();
        Set<ServerName> standIns = context.runningStandIns();
        List<ServerName> failedJoins = NonMembers.findFailedJoins(context);
        for (ServerName server : context.declaredVoters()) {
            if (standIns.contains(server)) {
                evidence.put(server, Kind.REMOVED_WITH_STAND_IN);
            } else if (failedJoins.contains(server)) {
                evidence.put(server, Kind.FAILED_TO_JOIN);
            } else if (!context.snapshot().meta().mayHaveMember(server)) {
                evidence.put(server, classifyNonPeer(server));
            }
        }
    }

    private Kind classifyNonPeer(ServerName server) {
        if (context.snapshot().streams().stream().anyMatch(stream -> stream.hasMember(server))) {
            return Kind.REMOVED_BUT_IN_STREAMS;
        }
        if (context.isRunning(server)) {
            return Kind.REMOVED_BUT_RUNNING;
        }
        if (reportedSettings.isEmpty()) {
            return Kind.REMOVED_BY_ASSUMPTION; // the safe error: a new server would be started with an empty store
        }
        return isRouteTarget(server) ? Kind.REMOVED_BUT_ROUTED : Kind.NEW_SERVERS;
    }

    /** A server that is new in the topology is not yet in the routes of any running server. */
    private boolean isRouteTarget(ServerName server) {
        Optional<String> address = context.model(server).map(model -> String.valueOf(model.routeAddress()));
        return address.isPresent()
                && reportedSettings.stream()
                        .flatMap(MissingPeers::routeAddresses)
                        .anyMatch(address.get()::equals);
    }

    /** Returns the host and port of each route, which servers report as URLs: {@code nats://us_1:6222}. */
    private static Stream<String> routeAddresses(String settings) {
        return JsonText.texts(JsonText.parseOrMissing(settings).path("cluster").path("routes")).stream()
                .map(url -> url.substring(url.lastIndexOf('/') + 1));
    }

    /** Returns the servers that were removed or seem to have been, by name. */
    List<ServerName> removedServers() {
        return serversWith(EnumSet.complementOf(EnumSet.of(Kind.NEW_SERVERS, Kind.FAILED_TO_JOIN)));
    }

    /** Returns the servers whose removal rests on more than an assumption. */
    List<ServerName> evidentlyRemovedServers() {
        return serversWith(
                EnumSet.of(Kind.REMOVED_WITH_STAND_IN, Kind.REMOVED_BUT_IN_STREAMS, Kind.REMOVED_BUT_ROUTED));
    }

    private List<ServerName> serversWith(Set<Kind> kinds) {
        return evidence.keySet().stream()
                .filter(server -> kinds.contains(evidence.get(server)))
                .toList();
    }

    /**
     * Returns why the servers that seem removed are taken for new names of running servers; empty if they are not, or
     * if a removal is proved. A renamed server may keep its address, so routes to it do not tell the two cases apart.
     * Nothing in a snapshot links an old name to a new one, so this compares numbers: a recovery shrinks the meta
     * group, and a rename does not.
     */
    Optional<Kind> findRenameEvidence() {
        int undeclared = context.census().undeclared().size();
        if (undeclared == 0 || !serversWith(PROOF_OF_REMOVAL).isEmpty()) {
            return Optional.empty();
        }
        boolean hasShrunk =
                context.snapshot().meta().size() < context.declaredVoters().size();
        if (removedServers().size() <= undeclared && !hasShrunk) {
            return Optional.of(Kind.RENAME_INFERRED);
        }
        return reportedSettings.isEmpty() ? Optional.of(Kind.RENAME_ASSUMED) : Optional.empty();
    }

    List<DiagnosticFinding> findings() {
        var findings = new ArrayList<DiagnosticFinding>();
        for (Kind kind : new TreeSet<>(evidence.values())) {
            findings.add(new DiagnosticFinding(
                    kind,
                    serversWith(Set.of(kind)).stream().map(ServerName::text).toList()));
        }
        if (!evidence.isEmpty()) {
            findRenameEvidence().ifPresent(kind -> findings.add(new DiagnosticFinding(kind, List.of())));
        }
        return findings;
    }
}
