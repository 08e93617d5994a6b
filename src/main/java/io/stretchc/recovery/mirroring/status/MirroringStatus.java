package io.stretchc.recovery.mirroring.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a failover of mirrored clusters would lose now, and what is wrong between the sites.
 *
 * @param roles the newest roles that a reachable site has recorded; null if none has any
 * @param mirrors one for each declared stream, the worst first
 * @param checkpoints one for each account with mirrored streams, if the standby could be asked
 * @param problems the worst first
 */
public record MirroringStatus(
        Instant time,
        SiteName declaredPrimary,
        @Nullable SiteRoles roles,
        List<MirrorStatus> mirrors,
        List<SavedPositions> checkpoints,
        List<MirroringProblem> problems) {
    /**
     * When the consumer positions of an account were saved in the standby.
     *
     * @param time null if they were not saved since the last switchover or failover
     */
    public record SavedPositions(String account, @Nullable Instant time) {}

    /** What a site is, by the recorded roles. */
    public enum SiteRole {
        @JsonProperty("primary")
        PRIMARY,
        @JsonProperty("standby")
        STANDBY,
        /** It was declared lost, and has not rejoined. */
        @JsonProperty("lost")
        LOST,
        @JsonProperty("unknown")
        UNKNOWN
    }

    public SiteRole roleOf(SiteName site) {
        if (roles == null) {
            return SiteRole.UNKNOWN;
        }
        if (isPrimary(site)) {
            return SiteRole.PRIMARY;
        }
        return roles.isStandbyLost() ? SiteRole.LOST : SiteRole.STANDBY;
    }

    public Health health() {
        return problems.stream()
                .map(problem -> problem.kind().health())
                .max(Comparator.naturalOrder())
                .orElse(Health.HEALTHY);
    }

    public boolean has(MirroringProblem.Kind... kinds) {
        return Stream.of(kinds).anyMatch(kind -> !problemsOf(kind).isEmpty());
    }

    public List<MirroringProblem> problemsOf(MirroringProblem.Kind kind) {
        return problems.stream().filter(problem -> problem.kind() == kind).toList();
    }

    public boolean isPrimary(SiteName site) {
        return roles != null && roles.primary().equals(site);
    }

    /** Returns the problems that {@code drift} reports. */
    public List<MirroringProblem> drift() {
        return problems.stream().filter(problem -> problem.kind().isDrift()).toList();
    }
}
