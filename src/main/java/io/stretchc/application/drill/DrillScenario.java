package io.stretchc.application.drill;

import io.stretchc.drill.random.TopologyChange;
import io.stretchc.release.KnownReleases;
import java.util.List;

/** The scenarios of a drill, as words of the command line. */
public enum DrillScenario {
    /** The site is gone for good, and is rebuilt under new names. */
    recover(new SiteLossScript("recover", List.of("restore"), null, false)),
    /** The site is gone for good, and comes back empty under its old names. */
    same_names(new SiteLossScript("recover", List.of("restore", "--same-names"), null, false)),
    /** The site is away for a while, and comes back with its data. */
    bridge(new SiteLossScript("bridge", List.of("return"), null, false)),
    /** One server is removed, and becomes a member again under its own name. */
    readmit(new SimpleScript("of a server of %s", SimpleScript::readmit)),
    /** Servers that the topology does not declare have left traces, and all of them are removed. */
    purge(new SimpleScript("of former servers", SimpleScript::purge)),
    /** One server is away; streams fall back, and come home later. */
    fallback(new ServerLossScript(false)),
    /** One server is lost for good, and another takes its role. */
    replace(new ServerLossScript(true)),
    /** The site is gone for good with all copies of a stream that has a backup. */
    lost_stream(new SiteLossScript("recover", List.of("restore"), null, true)),
    /** The site is gone for good, and so are most of the five replicas of a stream. */
    five_replicas(new SiteLossScript("recover", List.of("restore"), TopologyChange.FIVE_REPLICAS, false)),
    /** A server was stopped and deleted from the topology, and the cluster still counts it. */
    scaled_down(
            new SimpleScript("by a server of %s that nobody removed", TopologyChange.GROW, SimpleScript::scaledDown)),
    /** The disk of one server is full for a while. */
    disk_full(new SimpleScript("on a server of %s", SimpleScript::diskFull)),
    /** The site runs an older release for a while, which does not serve one of its streams. */
    rollback(new RollbackScript()),
    /** All servers are upgraded to the newest release. */
    upgrade(new SimpleScript("to nats-server " + KnownReleases.newest(), SimpleScript::upgrade)),
    /** The cluster changes to the topology that `--to` names. */
    converge(new SimpleScript("to another topology", SimpleScript::converge)),
    /** The site gets another server. */
    grow(SimpleScript.ofChange(TopologyChange.GROW)),
    /** The site gets another server, which then leaves again. */
    shrink(new SimpleScript("in %s", SimpleScript::shrink)),
    /** A server of the site gets another name. */
    rename(SimpleScript.ofChange(TopologyChange.RENAME)),
    /** Two servers of the site exchange their tags. */
    retag(SimpleScript.ofChange(TopologyChange.RETAG)),
    /** A server of the site gets other ports. */
    readdress(SimpleScript.ofChange(TopologyChange.READDRESS)),
    /** All servers of the site are replaced by others. */
    move_site(SimpleScript.ofChange(TopologyChange.MOVE_SITE)),
    /** A small third site gets a vote. */
    third_site(SimpleScript.ofChange(TopologyChange.THIRD_SITE)),
    /** The routes get certificates of another CA. */
    rotate_ca(new RotateCaScript()),
    /** The site is evacuated, stopped for a while, and gets everything back. */
    evacuate(new SimpleScript("%s, and back", SimpleScript::evacuate));

    /** The script that plays this scenario. */
    @SuppressWarnings("ImmutableEnumChecker") // scripts are records without a state of their own
    final DrillScript script;

    DrillScenario(DrillScript script) {
        this.script = script;
    }

    /** The word of the command line. */
    @Override
    public String toString() {
        return name().replace('_', '-');
    }
}
