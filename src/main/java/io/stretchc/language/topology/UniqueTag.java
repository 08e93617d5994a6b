package io.stretchc.language.topology;

/**
 * The tag whose value must differ between the replicas of a stream.
 *
 * @param prefix the prefix, such as {@code unique:}, the same on every server; empty if there is no such tag
 * @param generated whether each server gets such a tag made from its name, or must bring its own
 */
public record UniqueTag(String prefix, boolean generated) {
    /** No unique tag: replicas can be on any servers. */
    public static final UniqueTag NONE = new UniqueTag("", false);
}
