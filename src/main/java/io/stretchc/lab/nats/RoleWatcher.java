package io.stretchc.lab.nats;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.JetStreamClient;
import io.stretchc.platform.system.Threads;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Tracks the newest roles that mirrored sites have recorded. A former primary that returns has older ones. */
final class RoleWatcher implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final AtomicReference<SiteRoles> roles;
    private final ScheduledExecutorService pollers;

    /** Begins to watch the sites, through a connection to each. */
    RoleWatcher(Map<SiteName, JetStreamClient> sites) throws QueryFault {
        this.roles = new AtomicReference<>(sites.entrySet().stream()
                .flatMap(site -> RecordedRoles.read(site.getValue(), site.getKey()).stream())
                .max(Comparator.comparingLong(SiteRoles::epoch))
                .orElseThrow(() -> QueryFault.lost("""
                        the primary is unknown: neither site has recorded its role in this account

                        Deploy the clusters with `stretchc plan` and `stretchc apply` first.""")));
        // A site that does not respond must not delay the news from the other one.
        this.pollers = Threads.scheduledPool("roles", sites.size());
        sites.forEach(this::watch);
    }

    private void watch(SiteName site, JetStreamClient account) {
        var unused = pollers.scheduleWithFixedDelay(
                () -> RecordedRoles.read(account, site).ifPresent(this::adoptIfNewer),
                POLL_INTERVAL.toMillis(),
                POLL_INTERVAL.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void adoptIfNewer(SiteRoles recorded) {
        roles.updateAndGet(known -> recorded.epoch() > known.epoch() ? recorded : known);
    }

    /** Returns the value for the primary. */
    <T> T inPrimary(Map<SiteName, T> bySite) {
        return Objects.requireNonNull(
                bySite.get(Objects.requireNonNull(roles.get()).primary()));
    }

    @Override
    public void close() {
        pollers.shutdownNow();
    }
}
