package io.stretchc.cluster.status;

import io.stretchc.platform.template.PackagedText;

/**
 * A rule that holds in a healthy cluster, and for which {@code verify} prints a {@link Verdict}. The constant's name is
 * its public code; {@code stretchc explain} prints the page of that name in {@code src/docs/codes}. The first digit
 * follows the category.
 */
public enum Invariant {
    IV101(Category.CLUSTER, "The meta group has one leader, and all servers agree on it"),
    IV102(Category.CLUSTER, "The meta group has the members of the topology"),
    IV103(Category.CLUSTER, "Every member of the meta group is current"),
    IV104(Category.CLUSTER, "The quorum is a majority"),
    IV105(Category.CLUSTER, "No group counts a former member"),
    IV106(Category.CLUSTER, "Every server answers once, and no other server answers"),
    IV107(Category.CLUSTER, "The servers run the declared version"),
    IV108(Category.CLUSTER, "The running configuration is the compiled one"),
    IV109(Category.CLUSTER, "The servers run with the declared tags"),
    IV201(Category.STREAMS, "Every declared stream exists"),
    IV202(Category.STREAMS, "Every stream has exactly its replicas"),
    IV203(Category.STREAMS, "All replicas are current"),
    IV204(Category.STREAMS, "Every stream has one leader"),
    IV205(Category.STREAMS, "Streams have the configuration that belongs to them"),
    IV206(Category.STREAMS, "The replicas of a stream have different unique tags"),
    IV207(Category.STREAMS, "Replicas are on servers that match their placement"),
    IV208(Category.STREAMS, "Leaders are in their preferred site"),
    IV209(Category.STREAMS, "All replicas of a stream hold the same messages"),
    IV210(Category.STREAMS, "Consumers are intact"),
    IV211(Category.STREAMS, "Mirrors and sources are copied"),
    IV212(Category.STREAMS, "Servers can serve the streams and consumers that they have"),
    IV301(Category.HISTORY, "Nothing of the earlier snapshot is missing"),
    IV302(Category.HISTORY, "No stream went back"),
    IV303(Category.HISTORY, "No ack floor went back"),
    IV401(Category.ENVIRONMENT, "Servers and accounts have room for more messages"),
    IV402(Category.ENVIRONMENT, "Every server has a route to every other"),
    IV403(Category.ENVIRONMENT, "Certificates stay valid"),
    IV404(Category.ENVIRONMENT, "Linked clusters are connected"),
    IV405(Category.ENVIRONMENT, "Streams have room for new messages"),
    IV406(Category.ENVIRONMENT, "Consumers read messages before limits remove them"),
    IV407(Category.ENVIRONMENT, "Streams and consumers are within their own thresholds");

    private enum Category {
        /** IV1xx: servers and the meta group. */
        CLUSTER,
        /** IV2xx: streams and consumers. */
        STREAMS,
        /** IV3xx: the comparison with a baseline snapshot. */
        HISTORY,
        /** IV4xx: capacity, links and certificates, which no plan can change. */
        ENVIRONMENT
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
    boolean isEstablishedByPlans() {
        return this != IV108 && category != Category.ENVIRONMENT;
    }

    boolean isUnknownIfStreamsAreUnobserved() {
        return category == Category.STREAMS;
    }

    /** Returns whether the invariant compares the cluster with a baseline snapshot. */
    public boolean needsBaseline() {
        return category == Category.HISTORY;
    }

    /** Returns whether a healthy cluster can violate the invariant briefly, so that observing again is worthwhile. */
    public boolean canBeTransient() {
        return switch (this) {
            case IV101, IV103, IV203, IV204, IV209, IV210, IV211, IV303, IV402, IV404 -> true;
            default -> false;
        };
    }
}
