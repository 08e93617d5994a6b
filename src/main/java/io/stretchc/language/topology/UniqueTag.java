package io.stretchc.language.topology;

/**
 * The server tag whose value must differ between the replicas of a stream.
 *
 * @param prefix such as {@code unique:}; empty if the cluster has no unique tag
 * @param generated whether the compiler derives each server's tag from its name; otherwise the user declares it
 */
public record UniqueTag(String prefix, boolean generated) {
    /** No unique tag: replicas can be on any servers. */
    public static final UniqueTag NONE = new UniqueTag("", /* generated= */ false);
}
