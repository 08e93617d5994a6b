package io.stretchc.binary;

/** Where a binary was found, in the order in which the places are searched. */
public enum Origin {
    /** {@code STRETCHC_NATS_SERVER} names it. */
    ENVIRONMENT("STRETCHC_NATS_SERVER"),
    /** {@code nats-server} on {@code PATH}. */
    PATH("PATH"),
    /** The {@link BinaryCache}. */
    CACHE("cache");

    private final String label;

    Origin(String label) {
        this.label = label;
    }

    @Override
    public String toString() {
        return label;
    }
}
