package io.stretchc.application.drill;

import io.stretchc.application.drill.SiteLossScript.Failback;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.release.KnownVersions;

/** The values of {@code drill --scenario}. The constants are in lower case because they are parsed from that option. */
public enum DrillScenario {
    /** The site is permanently lost, and is rebuilt under new names. */
    recover(SiteLossScript.permanent(Failback.REBUILD)),
    /** The site is permanently lost, and is rebuilt under its old names. */
    same_names(SiteLossScript.permanent(Failback.REBUILD_WITH_SAME_NAMES)),
    /** The site is temporarily unavailable, and rejoins with its data. */
    bridge(SiteLossScript.temporary()),
    /** One server is removed from the meta group, and is readmitted under its own name. */
    readmit(new SimpleScript("readmission of a removed server in %s", SimpleScript::readmit)),
    /** Servers that the topology does not declare are still peers, and are removed. */
    purge(new SimpleScript("removal of stale peers", SimpleScript::purge)),
    /** One server is temporarily unavailable; its streams are re-replicated, and move back later. */
    fallback(ServerLossScript.TEMPORARY),
    /** One server is permanently lost, and another replaces it. */
    replace(ServerLossScript.PERMANENT),
    /** The site is permanently lost, with all replicas of a stream that has a backup. */
    lost_stream(SiteLossScript.permanentWithBackup()),
    /** The site is permanently lost, with replicas of a stream that has five. */
    five_replicas(SiteLossScript.permanentWithFiveReplicas()),
    /** Both sites are lost in turn, with streams of tenants for which stretchc has no credentials. */
    tenants(new TenantsScript()),
    /** A server was stopped and deleted from the topology, but is still a peer. */
    scaled_down(new SimpleScript(
            "removal of a stale peer after scaling down %s", TopologyChange.GROW, SimpleScript::scaledDown)),
    /** The disk of one server is temporarily full. */
    disk_full(new SimpleScript("full disk on a server in %s", SimpleScript::diskFull)),
    /** The site is temporarily downgraded to a version that cannot serve one of its streams. */
    rollback(new RollbackScript()),
    /** All servers are upgraded to the newest version. */
    upgrade(new SimpleScript("rolling upgrade to nats-server " + KnownVersions.newest(), SimpleScript::upgrade)),
    /** The cluster changes to the topology given by {@code --to}. */
    converge(new SimpleScript("change to a new topology", SimpleScript::converge)),
    /** A server is added to the site. */
    grow(SimpleScript.ofChange("new server in %s", TopologyChange.GROW)),
    /** A server is added to the site, and removed again. */
    shrink(new SimpleScript("addition and removal of a server in %s", SimpleScript::shrink)),
    /** A server of the site is renamed. */
    rename(SimpleScript.ofChange("renamed server in %s", TopologyChange.RENAME)),
    /** Two servers of the site swap their tags. */
    retag(SimpleScript.ofChange("tag swap in %s", TopologyChange.RETAG)),
    /** A server of the site gets other ports. */
    readdress(SimpleScript.ofChange("new ports for a server in %s", TopologyChange.READDRESS)),
    /** All servers of the site are replaced. */
    move_site(SimpleScript.ofChange("replacement of all servers in %s", TopologyChange.MOVE_SITE)),
    /** A third site with one voter is added. */
    third_site(SimpleScript.ofChange("addition of a third site", TopologyChange.THIRD_SITE)),
    /** The routes get certificates of another CA. */
    rotate_ca(new RotateCaScript()),
    /** The site is drained, stopped and started, and its streams move back. */
    evacuate(new SimpleScript("drain and restart of %s", SimpleScript::evacuate)),
    /** Mirrored clusters switch over and back, lose the primary, fail over, and fail back. */
    mirrored(new MirroredScript());

    @SuppressWarnings("ImmutableEnumChecker") // scripts are stateless
    final DrillScript script;

    DrillScenario(DrillScript script) {
        this.script = script;
    }

    /** Returns the spelling of the command line, such as {@code same-names}. */
    @Override
    public String toString() {
        return name().replace('_', '-');
    }
}
