package io.stretchc.language.syntax;

import java.util.List;
import java.util.Optional;

/**
 * What identifies an entry of a list in a topology, such as a server or a user.
 *
 * @param kind tells a bucket from a stream of the same name
 */
public record EntryName(String kind, String value) {
    /** The keys that hold names. The first one that an entry has counts. */
    public static final List<String> KEYS = List.of("name", "durable_name", "kv", "object", "for", "user", "nkey");

    static Optional<EntryName> of(SourceNode entry) {
        return KEYS.stream()
                .flatMap(key -> findText(entry, key).map(value -> new EntryName(kindOf(key), value)).stream())
                .findFirst();
    }

    /** A consumer has its name in either key. */
    private static String kindOf(String key) {
        return key.equals("durable_name") ? "name" : key;
    }

    /** Streams of different accounts can have the same name. */
    static boolean mayShareAccount(SourceNode first, SourceNode second) {
        Optional<String> ofFirst = findText(first, "account");
        Optional<String> ofSecond = findText(second, "account");
        return ofFirst.isEmpty() || ofSecond.isEmpty() || ofFirst.equals(ofSecond);
    }

    static boolean isRenamed(SourceNode entry) {
        return findText(entry, "renamed_from").isPresent();
    }

    /** Returns whether {@code renamed_from} of a stream names the other entry, with or without an account. */
    static boolean isRenamedFrom(SourceNode stream, SourceNode other) {
        String former = findText(stream, "renamed_from").orElse("");
        int slash = former.lastIndexOf('/');
        boolean accountFits = slash < 0
                ? mayShareAccount(stream, other)
                : findText(other, "account")
                        .map(former.substring(0, slash)::equals)
                        .orElse(true);
        return accountFits && of(other).map(EntryName::value).equals(Optional.of(former.substring(slash + 1)));
    }

    private static Optional<String> findText(SourceNode entry, String key) {
        SourceNode.Entry found = entry instanceof SourceNode.Mapping mapping ? mapping.entry(key) : null;
        return found != null && found.value() instanceof SourceNode.Scalar scalar && scalar.kind() != ScalarKind.NULL
                ? Optional.of(scalar.text())
                : Optional.empty();
    }
}
