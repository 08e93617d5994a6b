package io.stretchc.recovery.mirroring.status;

import io.stretchc.cluster.status.Instruction.Stretchc;
import io.stretchc.cluster.status.NextStep;
import io.stretchc.cluster.status.report.ClusterStatus;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.MirroredState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code stretchc status} for mirrored clusters.
 *
 * @param sites both sites, ordered by name
 * @param nextSteps the remedies, in the order in which to consider them
 */
public record MirroredStatus(String name, MirroringStatus mirroring, List<Site> sites, List<NextStep> nextSteps) {
    /**
     * One of the two clusters.
     *
     * @param servers its declared servers
     * @param status null if it is unreachable
     * @param failure why it is unreachable; empty if it is not
     * @param arguments those of a command for this site alone, quoted for a shell
     */
    public record Site(
            SiteName name,
            String cluster,
            List<ServerName> servers,
            @Nullable ClusterStatus status,
            String failure,
            String arguments) {}

    /**
     * Combines the mirroring with the status of each cluster.
     *
     * @param arguments the topology file and the connection options, quoted for a shell
     */
    public static MirroredStatus of(
            MirroredTopology topology,
            MirroredState state,
            MirroringStatus mirroring,
            List<Site> sites,
            String arguments) {
        var advisor = new MirroringAdvisor(topology, state, mirroring, arguments);
        var steps = new ArrayList<>(advisor.findSteps());
        for (Site site : sites) {
            Stream.ofNullable(site.status())
                    .flatMap(status -> status.nextSteps().stream())
                    .flatMap(step -> advisor.adapt(site, step).stream())
                    .forEach(steps::add);
        }
        if (steps.isEmpty()) {
            steps.add(NextStep.run(
                    NextStep.Kind.VERIFY,
                    "No action is needed. To list every check, run:",
                    Stretchc.VERIFY,
                    arguments));
        }
        return new MirroredStatus(topology.name(), mirroring, sites, steps);
    }

    /** Returns the worst of the health of the mirroring and that of the sites. */
    public Health health() {
        return Stream.concat(Stream.of(mirroring.health()), sites.stream().map(this::impactOf))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /** Clients do not use the standby, so no problem of it is critical. The mirroring accounts for an unreachable site. */
    private Health impactOf(Site site) {
        if (site.status() == null) {
            return Health.HEALTHY;
        }
        Health health = site.status().overview().health();
        return health == Health.CRITICAL && !mirroring.isPrimary(site.name()) ? Health.DEGRADED : health;
    }

    /** Returns the reason for the health, as a sentence. */
    public String cause() {
        Health health = health();
        if (health == Health.HEALTHY) {
            return "Both sites are up, and the mirrors are current.";
        }
        if (mirroring.health() == health) {
            return mirroring.problems().stream()
                    .filter(problem -> problem.kind().health() == health)
                    .findFirst()
                    .orElseThrow()
                    .describe();
        }
        Site worst = sites.stream()
                .filter(site -> impactOf(site) == health)
                .findFirst()
                .orElseThrow();
        return Messages.format(
                "Site `%s`: %s.",
                worst.name(), Objects.requireNonNull(worst.status()).overview().cause());
    }
}
