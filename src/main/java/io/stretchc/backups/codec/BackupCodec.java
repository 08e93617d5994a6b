package io.stretchc.backups.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;

/**
 * Reads and writes backup manifests; see {@code schema/backup.schema.json}. A manifest decides which backups count as
 * complete, so it ends with a hash of its content that reveals edits.
 */
public final class BackupCodec {
    /** Version of the format. */
    public static final int FORMAT = 1;

    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.SPARSE);
    private static final String FINGERPRINT = "fingerprint";

    /** The result of reading a file. */
    public sealed interface Reading {
        /** A valid manifest. */
        record Good(BackupManifest manifest) implements Reading {}

        /**
         * An invalid manifest.
         *
         * @param reason a predicate that completes a sentence about the file
         */
        record Bad(String reason) implements Reading {}
    }

    /** The text of a manifest; equal manifests have equal texts. */
    public String text(BackupManifest manifest) {
        ObjectNode fields = JsonNodeFactory.instance.objectNode().put("format", FORMAT);
        fields.setAll(MAPPER.toTree(manifest));
        String content = JsonText.toLine(fields);
        try {
            // Parsing turns the raw stream and consumer configurations into trees, so that they are indented too.
            return JsonResult.lines(MAPPER.parseObject(content).put(FINGERPRINT, Sha256.prefixedHex(content)));
        } catch (FormatException e) {
            throw new IllegalStateException("what was just written can be read", e);
        }
    }

    /** Reads a manifest. One that was edited, cut off or written by another program is reported. */
    public Reading read(String text) {
        try {
            ObjectNode fields = MAPPER.parseObject(text);
            if (fields.path("format").intValue() != FORMAT) {
                return new Reading.Bad("has a format that this version of stretchc does not support");
            }
            String fingerprint = fields.path(FINGERPRINT).asText();
            fields.remove(FINGERPRINT);
            if (!Sha256.prefixedHex(JsonText.toLine(fields)).equals(fingerprint)) {
                return new Reading.Bad("was modified after it was written");
            }
            return new Reading.Good(MAPPER.read(fields, BackupManifest.class));
        } catch (FormatException e) {
            return new Reading.Bad("is malformed");
        }
    }
}
