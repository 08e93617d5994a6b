package io.stretchc.cluster.status;

import io.stretchc.platform.template.PackagedText;

/**
 * A rule that holds in a healthy cluster, and for which {@code verify} prints a {@link Verdict}. The constant's name is
 * its public code; {@code stretchc explain} prints the page of that name in {@code src/docs/codes}. The first digit
 * follows the category.
 */
public enum Invariant {
    IV101(Category.CLUSTER, "The meta group has one leader, and all servers agree on it"),
    IV102(Category.CLUSTER, "The meta group peers match the topology"),
    IV103(Category.CLUSTER, "All meta group peers are current"),
    IV104(Category.CLUSTER, "The meta group quorum is a majority"),
    IV105(Category.CLUSTER, "No Raft group has stale peers"),
    IV106(Category.CLUSTER, "All declared servers are up, and no others"),
    IV107(Category.CLUSTER, "Servers run the declared version"),
    IV108(Category.CLUSTER, "Servers run the compiled configuration"),
    IV109(Category.CLUSTER, "Servers have their declared tags"),
    IV201(Category.STREAMS, "All declared streams exist"),
    IV202(Category.STREAMS, "Streams have their configured number of replicas"),
    IV203(Category.STREAMS, "All replicas are current"),
    IV204(Category.STREAMS, "Every stream has one leader"),
    IV205(Category.STREAMS, "Stream configurations match the topology"),
    IV206(Category.STREAMS, "The replicas of a stream have distinct unique tags"),
    IV207(Category.STREAMS, "Replicas are on servers that match their placement"),
    IV208(Category.STREAMS, "Leaders are in their preferred site"),
    IV209(Category.STREAMS, "All replicas of a stream hold the same messages"),
    IV210(Category.STREAMS, "Consumers are healthy"),
    IV211(Category.STREAMS, "Mirrors and sources are up to date"),
    IV212(Category.STREAMS, "Servers have loaded their streams and consumers"),
    IV213(Category.STREAMS, "No site has the quorum of a stream that could span three"),
    IV301(Category.HISTORY, "No stream or consumer has disappeared"),
    IV302(Category.HISTORY, "No stream has lost messages"),
    IV303(Category.HISTORY, "No ack floor has decreased"),
    IV401(Category.ENVIRONMENT, "Servers and accounts have free storage"),
    IV402(Category.ENVIRONMENT, "Routes form a full mesh"),
    IV403(Category.ENVIRONMENT, "TLS certificates are not about to expire"),
    IV404(Category.ENVIRONMENT, "Gateways and leaf nodes are connected"),
    IV405(Category.ENVIRONMENT, "Streams are below their limits"),
    IV406(Category.ENVIRONMENT, "No messages were removed before delivery"),
    IV407(Category.ENVIRONMENT, "Streams and consumers are within their monitoring thresholds"),
    IV408(Category.ENVIRONMENT, "The hosts or pods are ready for a failover"),
    IV409(Category.ENVIRONMENT, "Accounts that have streams are usable"),
    IV410(Category.ENVIRONMENT, "Work queues have no stranded messages"),
    IV411(Category.ENVIRONMENT, "No consumer shows that it came back after its deletion"),
    IV501(Category.MIRRORING, "The declared site is the primary, and has a standby"),
    IV502(Category.MIRRORING, "Streams accept writes in the primary site only"),
    IV503(Category.MIRRORING, "The standby site mirrors the streams of the primary"),
    IV504(Category.MIRRORING, "The standby site has no messages that the primary never had"),
    IV505(Category.MIRRORING, "Declared consumers have a paused copy in the standby site");

    private enum Category {
        /** IV1xx: servers and the meta group. */
        CLUSTER,
        /** IV2xx: streams and consumers. */
        STREAMS,
        /** IV3xx: the comparison with a baseline snapshot. */
        HISTORY,
        /** IV4xx: capacity, links, certificates, accounts and stored messages, which no plan can change. */
        ENVIRONMENT,
        /** IV5xx: the comparison of two mirrored clusters. */
        MIRRORING
    }

    private static final String REMEDY_HEADING = "\nWhat to do\n";

    private final Category category;
    private final String title;

    Invariant(Category category, String title) {
        this.category = category;
        this.title = title;
    }

    public String title() {
        return title;
    }

    /** Describes a violation at the end of a plan. */
    public String describeViolation(String subject, String evidence) {
        return name() + " " + title + ": " + subject + ": " + evidence;
    }

    /** Returns the text of the {@link #suggestedRemedy}, as the invariant's page has it. */
    public String remedy() {
        return suggestedRemedy().template();
    }

    /** Returns the remedy for a violation: the last section of the invariant's page. */
    public Remedy suggestedRemedy() {
        String page = PackagedText.read("codes/" + name() + ".md");
        String section = page.substring(page.indexOf(REMEDY_HEADING) + REMEDY_HEADING.length());
        return new Remedy(section.strip().replace('\n', ' '));
    }

    /** Returns whether a plan can establish the invariant. Only these are checked at the end of a plan. */
    public boolean isEstablishedByPlans() {
        return this != IV108 && category != Category.ENVIRONMENT;
    }

    /**
     * Returns whether a cluster that violates the invariant is not healthy. This is the one rule that ties {@code
     * status} to {@code verify}. The exceptions leave all data and its redundancy intact; {@code status} warns of them.
     */
    public boolean isRequiredForHealth() {
        return switch (this) {
            // Servers disagree on the meta leader for a moment after each election. A missing leader degrades anyway.
            case IV101 -> false;
            case IV107, IV108, IV109, IV208, IV213, IV404, IV406, IV407, IV408, IV411 -> false;
            default -> true;
        };
    }

    /** Returns whether the invariant is about hosts, which no snapshot shows. */
    public boolean needsHosts() {
        return this == IV408;
    }

    /** Returns whether the invariant is about two mirrored clusters, and so not about a single snapshot. */
    public boolean needsBothSites() {
        return category == Category.MIRRORING;
    }

    /** Returns whether the invariant compares the cluster with a baseline snapshot. */
    public boolean needsBaseline() {
        return category == Category.HISTORY;
    }

    /** Returns whether a healthy cluster can violate the invariant briefly, so that observing again is worthwhile. */
    public boolean canBeTransient() {
        return switch (this) {
            case IV101, IV103, IV203, IV204, IV209, IV210, IV303, IV402, IV404 -> true;
            default -> false;
        };
    }
}
