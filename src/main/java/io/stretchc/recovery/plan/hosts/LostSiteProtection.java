package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.language.topology.Topology;

/** What keeps the servers of a lost site stopped until a plan can reach their hosts and fence them. */
public enum LostSiteProtection {
    BOOT_CHECKS,
    /** The topology has opted out of boot checks. */
    TURNED_OFF,
    /** The cluster has servers that the driver has not adopted, so those of the lost site may lack a boot check. */
    NOT_ADOPTED;

    /** A plan installs or adopts the servers of all sites together, so the reachable ones stand for the others. */
    public static LostSiteProtection of(Topology topology, HostInventory inventory) {
        if (!topology.cluster().isFencingEnabled()) {
            return TURNED_OFF;
        }
        return inventory.servers().allMatch(InstalledServer::isManaged) ? BOOT_CHECKS : NOT_ADOPTED;
    }

    public String describe() {
        return switch (this) {
            case BOOT_CHECKS ->
                "Their boot checks keep them stopped, also behind a partition: no other server of their site is running.";
            case TURNED_OFF ->
                "Nothing keeps them stopped, because the topology has `fencing: false`. Keep their machines off.";
            case NOT_ADOPTED ->
                "Nothing keeps them stopped, because the cluster was not adopted. Keep their machines off.";
        };
    }
}
