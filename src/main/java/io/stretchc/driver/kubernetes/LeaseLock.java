package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.system.Threads;
import io.stretchc.recovery.run.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Excludes other runs while no server can: a Lease in every reachable site, renewed until it is closed. The Lease of a
 * killed run expires.
 */
final class LeaseLock implements Hosts.Lock {
    private static final Duration VALIDITY = Duration.ofSeconds(45);
    private static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(10);

    /** The API accepts only times with microseconds. */
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final String holder;
    private final List<KubernetesSite> held = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService renewals = Threads.scheduledPool("lease", 1);
    private final Clock clock;

    private LeaseLock(Clock clock) {
        this.clock = clock;
        this.holder = "process " + ProcessHandle.current().pid() + " since " + clock.now();
    }

    /** Takes the Leases in the order of the sites; empty if another run holds one. */
    static Optional<Hosts.Lock> acquire(List<KubernetesSite> sites, Clock clock) throws HostException {
        var lock = new LeaseLock(clock);
        try {
            for (KubernetesSite site : sites) {
                if (!lock.tryTake(site)) {
                    lock.close();
                    return Optional.empty();
                }
                lock.held.add(site);
            }
        } catch (HostException e) {
            lock.close();
            throw e;
        }
        long interval = RENEWAL_INTERVAL.toMillis();
        var unused = lock.renewals.scheduleWithFixedDelay(lock::renew, interval, interval, TimeUnit.MILLISECONDS);
        return Optional.of(lock);
    }

    private boolean tryTake(KubernetesSite site) throws HostException {
        Optional<JsonNode> current = find(site);
        if (current.filter(this::isHeldByOther).isPresent()) {
            return false;
        }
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
        if (!result.isSuccess() && find(site).filter(this::isHeldByOther).isEmpty()) {
            throw site.kubectl().failure("create", result);
        }
        return result.isSuccess();
    }

    private boolean isHeldByOther(JsonNode lease) {
        JsonNode renewed = lease.at("/spec/renewTime");
        return !isOurs(lease)
                && renewed.isTextual()
                && Instant.parse(renewed.asText()).plus(VALIDITY).isAfter(clock.now());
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

    private void renew() {
        for (KubernetesSite site : held) {
            try {
                var unused = tryTake(site);
            } catch (HostException e) {
                // The next renewal comes before the Lease expires.
            }
        }
    }

    @Override
    public void close() {
        renewals.shutdownNow();
        for (KubernetesSite site : held) {
            try {
                if (find(site).filter(this::isOurs).isPresent()) {
                    site.kubectl().delete(objectName(site));
                }
            } catch (HostException e) {
                // It expires by itself.
            }
        }
    }
}
