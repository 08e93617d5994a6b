package io.stretchc.lab.process;

/** A part of a topology that its lab leaves out. */
enum LabOmission {
    /** TLS of clients, and of routes without local certificates. */
    TLS("TLS is left out, except for routes whose certificates are here and valid for 127.0.0.1."),
    /** All gateways of a lab in network namespaces. */
    GATEWAYS_IN_NAMESPACES("Gateways are left out: they do not lead out of `--netns`."),
    /** Gateways with TLS or to other machines. */
    REMOTE_GATEWAYS("Gateways are left out: only those without TLS to addresses of this machine, as to another lab,"
            + " are part of a lab."),
    /** The operator and its resolver. */
    OPERATOR("The operator and its resolver are left out: the accounts with streams log in with a password."),
    /** The extra setting {@code authorization}. */
    AUTHORIZATION("`authorization` is left out: the lab has logins of its own."),
    /** The extra setting {@code mqtt}. */
    MQTT("MQTT is left out: all servers run on one machine, and would listen on the same port."),
    /** The credentials of routes. */
    ROUTE_LOGIN("The login of routes is left out: the lab listens on this machine only."),
    /** Leaf connections to other clusters. */
    LEAF_REMOTES("Leaf connections to other clusters are left out: those are not part of the lab.");

    private final String note;

    LabOmission(String note) {
        this.note = note;
    }

    /** Returns the sentence that tells the user what is left out, and why. */
    String note() {
        return note;
    }
}
