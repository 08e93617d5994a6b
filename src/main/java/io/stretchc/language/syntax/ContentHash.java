package io.stretchc.language.syntax;

import io.stretchc.platform.hash.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.List;

/**
 * Hashes the content of a YAML document, independently of its formatting and of the stretchc version.
 *
 * <p>Comments, layout, quotes around strings, anchors, merges and the order of keys do not affect the hash. Every key
 * and value does, and so does the order of a list. No defaults are filled in, so that a changed default in stretchc
 * does not change the hash of an unchanged file; a default that is written out counts as content.
 *
 * <p>The hash does not help to guess a secret. Passwords are references or salted bcrypt hashes, and trying a guess
 * requires the rest of the file, which contains the salt anyway.
 */
final class ContentHash {
    private final MessageDigest digest = Sha256.newDigest();

    private ContentHash() {}

    static String of(SourceNode node) {
        var hash = new ContentHash();
        hash.add(node);
        return Sha256.prefixedHex(hash.digest);
    }

    private void add(SourceNode node) {
        if (node instanceof SourceNode.Mapping mapping) {
            List<SourceNode.Entry> sorted = mapping.entries().stream()
                    .sorted(Comparator.comparing(entry -> entry.key().text()))
                    .toList();
            addHeader('{', sorted.size());
            for (SourceNode.Entry entry : sorted) {
                addText('k', entry.key().text());
                add(entry.value());
            }
        } else if (node instanceof SourceNode.Sequence sequence) {
            addHeader('[', sequence.items().size());
            sequence.items().forEach(this::add);
        } else {
            var scalar = (SourceNode.Scalar) node;
            switch (scalar.kind()) {
                case NULL -> addHeader('0', 0);
                case BOOLEAN -> addText('b', scalar.text());
                case INTEGER, DECIMAL -> addText('n', scalar.text());
                case TEXT -> addText('t', scalar.text());
            }
        }
    }

    /** Prefixes a value with its kind and length, so that different trees never give the same bytes. */
    private void addHeader(char kind, int length) {
        digest.update((kind + Integer.toString(length) + ":").getBytes(StandardCharsets.US_ASCII));
    }

    private void addText(char kind, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        addHeader(kind, bytes.length);
        digest.update(bytes);
    }
}
