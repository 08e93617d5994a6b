package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.snapshot.ConnectedStream;
import io.stretchc.cluster.status.membership.OfflineClusters;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.builder.PlanBuilder;
import io.stretchc.recovery.plan.builder.PlanFindings;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.context.StreamAssessment;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The offline streams whose subjects the topology gives to a replacement: their mirror, which is promoted, or a new stream
 * that has such a mirror among its sources. An origin is parked, never deleted, so that it keeps the messages that only it
 * has.
 */
final class OriginReplacements {

    /** An offline stream, and the mirror whose messages continue it. */
    private record Replacement(StreamId origin, StreamAssessment mirror) {}

    private final PlanningContext context;
    private final List<Replacement> replacements = new ArrayList<>();

    OriginReplacements(PlanningContext context, Predicate<StreamId> isChanged) {
        this.context = context;
        Set<StreamId> offline = context.offlineStreams();
        for (ConnectedStream origin : context.snapshot().connectedStreams()) {
            var id = new StreamId(origin.account(), origin.name());
            if (offline.contains(id)) {
                context.mirrorsOf(id).stream()
                        .filter(mirror -> findSuccessors(mirror)
                                .anyMatch(successor -> isChanged.test(StreamId.of(successor))
                                        && !Collections.disjoint(
                                                successor.storedSubjects(), origin.overlappingSubjects())))
                        .findFirst()
                        .ifPresent(mirror -> replacements.add(new Replacement(id, mirror)));
            }
        }
    }

    private Stream<StreamSpec> findSuccessors(StreamAssessment mirror) {
        Stream<StreamSpec> sourcing = context.missingStreams().stream()
                .filter(spec -> spec.account().text().equals(mirror.account()))
                .filter(spec -> spec.config().sources().stream()
                        .anyMatch(source -> source.isLocal() && source.name().equals(mirror.name())));
        return Stream.concat(context.declarationOf(mirror).stream(), sourcing);
    }

    Set<StreamId> origins() {
        return replacements.stream().map(Replacement::origin).collect(Collectors.toSet());
    }

    /** Refuses to replace a bucket, whose clients would write to the replacement, and read from the origin once it returns. */
    List<Refusal> findRefusals() {
        return replacements.stream()
                .map(Replacement::origin)
                .filter(StreamId::isBucket)
                .map(origin -> Refusal.of(Refusal.Reason.UNSUPPORTED_CHANGE, """
                        Clients would read stale values if another stream took the subjects of `%s`. They write to a bucket by
                        its subjects, but read it by the name of its stream.
                        Keep the mirror in the topology until the cluster of the bucket returns.""", origin))
                .toList();
    }

    /** Adds the operator's confirmation that the origins are down, if any is replaced. It must follow the first check. */
    void addAttestations(PlanBuilder steps) {
        if (replacements.isEmpty()) {
            return;
        }
        OfflineClusters offline = context.offlineClusters();
        List<SiteName> sites = context.cluster().sitesOf(offline.servers());
        boolean areSitesDown = sites.stream()
                .flatMap(site -> context.cluster().serversIn(site).stream())
                .noneMatch(server -> context.isRunning(server.name()));
        steps.cluster()
                .addAttestation(
                        FailureScope.encode(areSitesDown ? sites : offline.servers()),
                        offline.servers(),
                        "down, and fenced so that they cannot restart or reach clients");
    }

    /** Adds the steps that free the subjects, and an entry in the loss report for each origin. */
    void addSteps(PlanBuilder steps, PlanFindings findings) {
        if (replacements.isEmpty()) {
            return;
        }
        List<ServerName> peers = context.offlineClusters().peers();
        steps.cluster()
                .reportOffline(peers)
                .addWithReason(
                        "The meta leader shows the configuration of a stream only once its servers are marked offline.");
        for (Replacement replacement : replacements) {
            StreamAssessment mirror = replacement.mirror();
            steps.streams()
                    .park(replacement.origin(), peers)
                    .addWithReason(
                            "The topology gives its subjects to a replacement. It keeps its messages and consumers.");
            findings.addLoss(LossEntry.ofOfflineStream(
                    replacement.origin(),
                    LossEntry.Offline.PARKED,
                    mirror.lastSequence(),
                    Messages.format("""
                    Its mirror `%s` has the messages up to sequence %s. Later ones stay in the parked stream, which
                    is offline until its cluster returns. So do its consumers: create them again on the replacement. They then
                    repeat the messages that were already processed, also the finished jobs of a work queue.""", mirror.id(), mirror.lastSequence())));
        }
    }
}
