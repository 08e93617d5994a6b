package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Excludes other runs while no server can: a Lease in every reachable site, renewed until it is closed. No clocks are
 * compared. A run takes over a Lease after it has watched it stay unchanged for {@link #VALIDITY}, and a holder relies on
 * it for a shorter time after each renewal.
 */
final class LeaseLock implements Hosts.Lock {
    private static final Duration VALIDITY = Duration.ofSeconds(45);
    private static final Duration TRUSTED_TIME = Duration.ofSeconds(25);
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(1);

    /** The API accepts only times with microseconds. */
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final String holder;

    /** When the latest successful renewal in each site began. */
    private final Map<KubernetesSite, Long> renewalNanos = new ConcurrentHashMap<>();

    private final ScheduledExecutorService renewals = Threads.scheduledPool("lease", 1);
    private final Clock clock;

    /** Why a Lease is no longer this run's; null while none is known to be lost. */
    private volatile @Nullable String loss;

    private LeaseLock(Clock clock) {
        this.clock = clock;
        this.holder = "process " + ProcessHandle.current().pid() + " since " + clock.now();
    }

    /** Takes the Leases in the order of the sites; empty if another run holds one. */
    static Optional<Hosts.Lock> acquire(List<KubernetesSite> sites, Clock clock) throws HostException {
        var lock = new LeaseLock(clock);
        long interval = RENEWAL_INTERVAL.toMillis();
        var unused = lock.renewals.scheduleWithFixedDelay(lock::renewAll, interval, interval, TimeUnit.MILLISECONDS);
        try {
            var firstSeen = new LinkedHashMap<KubernetesSite, Optional<JsonNode>>();
            for (KubernetesSite site : sites) {
                firstSeen.put(site, find(site));
            }
            long seenNanos = clock.nanos();
            for (Map.Entry<KubernetesSite, Optional<JsonNode>> site : firstSeen.entrySet()) {
                if (!lock.take(site.getKey(), site.getValue(), seenNanos)) {
                    lock.close();
                    return Optional.empty();
                }
            }
        } catch (HostException e) {
            lock.close();
            throw e;
        }
        return Optional.of(lock);
    }

    private boolean take(KubernetesSite site, Optional<JsonNode> firstSeen, long seenNanos) throws HostException {
        Optional<JsonNode> current = firstSeen;
        while (current.isPresent() && clock.nanos() - seenNanos < VALIDITY.toNanos()) {
            pause();
            current = find(site);
            if (current.isPresent() && !current.equals(firstSeen)) {
                return false;
            }
        }
        return save(site, current);
    }

    private void pause() throws HostException {
        try {
            clock.pause(WATCH_INTERVAL);
        } catch (InterruptedException e) {
            throw Threads.restoreInterrupt(new HostException("Interrupted."));
        }
    }

    /** Replaces exactly the given version of a Lease. Returns false if another run was faster. */
    private boolean save(KubernetesSite site, Optional<JsonNode> current) throws HostException {
        long startNanos = clock.nanos();
        ObjectNode lease = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", "coordination.k8s.io/v1")
                .put("kind", "Lease");
        ObjectNode metadata =
                lease.putObject("metadata").put("name", site.layout().serversSecret());
        current.ifPresent(old -> metadata.set("resourceVersion", old.at("/metadata/resourceVersion")));
        lease.putObject("spec")
                .put("holderIdentity", holder)
                .put("leaseDurationSeconds", VALIDITY.toSeconds())
                .put("renewTime", TIME_FORMAT.format(clock.now()));
        ProcessResult result = site.kubectl().save(lease);
        if (!result.isSuccess()) {
            Optional<JsonNode> found = find(site);
            if (found.isEmpty() || found.equals(current)) {
                throw site.kubectl().failure(current.isEmpty() ? "create" : "replace", result);
            }
            if (!isOurs(found.get())) {
                return false;
            }
        }
        renewalNanos.put(site, startNanos);
        return true;
    }

    private boolean isOurs(JsonNode lease) {
        return lease.at("/spec/holderIdentity").asText().equals(holder);
    }

    private static Optional<JsonNode> find(KubernetesSite site) throws HostException {
        return site.kubectl().find(objectName(site));
    }

    private static String objectName(KubernetesSite site) {
        return "lease/" + site.layout().serversSecret();
    }

    private void renewAll() {
        for (KubernetesSite site : renewalNanos.keySet()) {
            try {
                renew(site);
            } catch (HostException e) {
                // The check before the next change tries again, if no later renewal has succeeded.
            }
        }
    }

    /** A Lease that is gone may have been another run's meanwhile. */
    private synchronized void renew(KubernetesSite site) throws HostException {
        Optional<JsonNode> current = find(site);
        if (current.filter(this::isOurs).isEmpty() || !save(site, current)) {
            loss = Messages.format("Its Lease in site `%s` was deleted, or another apply has taken it.", site.name());
        }
    }

    @Override
    public void check() throws HostException {
        for (Map.Entry<KubernetesSite, Long> renewal : renewalNanos.entrySet()) {
            if (clock.nanos() - renewal.getValue() > TRUSTED_TIME.toNanos()) {
                renew(renewal.getKey());
            }
        }
        String cause = loss;
        if (cause != null) {
            throw new HostException(cause);
        }
    }

    @Override
    public void close() {
        renewals.shutdownNow();
        for (KubernetesSite site : renewalNanos.keySet()) {
            try {
                if (find(site).filter(this::isOurs).isPresent()) {
                    site.kubectl().delete(objectName(site));
                }
            } catch (HostException e) {
                // The next run takes it over.
            }
        }
    }
}
