package io.stretchc.lab.process;

/** A part of a topology that its lab leaves out. */
enum LabOmission {
    /** TLS of clients, and of routes and gateways without local certificates. */
    TLS("TLS is disabled in the lab, except for routes and a super-cluster's gateways with local certificates"
            + " that are valid for the lab's addresses."),
    /** All gateways of a lab in network namespaces. */
    GATEWAYS_IN_NAMESPACES("Gateways are disabled in the lab: they do not work with `--netns`."),
    /** Gateways with TLS or to other machines. */
    REMOTE_GATEWAYS("Gateways are disabled in the lab: it supports only gateways to local addresses without TLS."),
    /** The gateways from a super-cluster to the clusters of other topologies. */
    EXTERNAL_GATEWAYS("Gateways to the clusters of other topologies are disabled in the lab: they work only to local"
            + " addresses, and without TLS, `--netns` and `--tenants`."),
    /** The operator and its resolver. */
    OPERATOR("The NATS operator and its resolver are disabled in the lab: accounts with streams use passwords instead."
            + " For operator mode, pass `--tenants`."),
    /** The operator of a leaf cluster. */
    LEAF_OPERATOR("The NATS operator of leaf clusters is disabled in the lab: their accounts use passwords instead."),
    /** The users and settings of accounts, in a lab with tenants. */
    ACCOUNT_SETTINGS("The lab has its own NATS operator. Accounts keep the JetStream limits in the topology, but not"
            + " their users, exports, imports or mappings."),
    /** All gateways of a lab with tenants. */
    GATEWAYS_WITH_TENANTS("Gateways are disabled in the lab: they do not work with `--tenants`."),
    /** The extra setting {@code authorization}. */
    AUTHORIZATION("`authorization` is ignored in the lab, which generates its own credentials."),
    /** The extra setting {@code mqtt}. */
    MQTT("MQTT is disabled in the lab: all servers would listen on the same port."),
    /** The credentials of routes. */
    ROUTE_LOGIN("Route authorization is disabled in the lab, which listens only on local addresses."),
    /** The credentials of a super-cluster's gateways. */
    GATEWAY_LOGIN("Gateway authorization is disabled in the lab, which listens only on local addresses."),
    /** Leaf connections to other clusters. */
    LEAF_REMOTES("Leaf node connections to external clusters are disabled in the lab.");

    private final String note;

    LabOmission(String note) {
        this.note = note;
    }

    /** Returns the sentence that tells the user what is left out, and why. */
    String note() {
        return note;
    }
}
