package io.stretchc.application.drill;

/** The phases that drills announce on the console. */
enum DrillPhase {
    START_LAB("Starting a lab with nats-server %s"),
    START_LOAD("Publishing %s messages per second"),
    START_APPLICATIONS("Starting applications: %s"),
    POPULATE("Creating %s as the tenants"),
    PROBE("Writing to every stream"),
    MOVE_LEADERS("Moving leaders to %s"),
    BACK_UP("Backing up streams"),
    KILL("Killing %s"),
    SWITCH_OVER("Switching over to %s"),
    CUT_LINK("Cutting the link between the sites"),
    FAIL_OVER("Failing over from %s"),
    REBUILD("Rebuilding %s and failing back"),
    REJOIN("Rejoining %s and failing back"),
    START_WITHOUT_FAILOVER("Starting %s: this version has no temporary failover"),
    RE_REPLICATE("Re-replicating the streams of %s"),
    REPLACE("Replacing %s"),
    REMOVE_PEER("Killing %s and removing it from the meta group"),
    READMIT("Readmitting %s"),
    CREATE_STALE_PEERS("Creating stale peers"),
    REMOVE_STALE_PEERS("Removing stale peers"),
    FILL_DISK("Filling the disk of %s"),
    FREE_DISK("Freeing the disk of %s"),
    CHANGE("Applying the change: %s"),
    UPGRADE("Upgrading to nats-server %s"),
    DOWNGRADE("Downgrading to nats-server %s"),
    DRAIN("Draining %s"),
    RESTART("Restarting %s"),
    FAIL_BACK("Moving streams back to %s"),
    REBALANCE("Moving streams and leaders to their preferred placement"),
    REPLAY("Replaying the saved messages"),
    CHECK_CONTENTS("Checking what applications can read"),
    VERIFY("Verifying the cluster"),
    AUDIT("Auditing the acknowledged messages");

    private final String template;

    DrillPhase(String template) {
        this.template = template;
    }

    /** Returns the title, with the subject in it if the phase has one. */
    String title(Object subject) {
        return template.replace("%s", subject.toString());
    }
}
