package io.stretchc.cluster.codec;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.SnapshotConsistency;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.codec.FileLimits;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.RecordMapper;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.system.BoundedInput;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;

/**
 * Reads and writes snapshot files; see {@code schema/snapshot.schema.json}. Equal snapshots give the same bytes. Values
 * that look like secrets are redacted, both in the file and for the fingerprint.
 */
public final class SnapshotCodec {
    /** Version of the format. */
    public static final int FORMAT = 1;

    private static final int FORMAT_LOOKAHEAD_BYTES = 1024;
    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.SPARSE);

    /** Writes a snapshot as UTF-8, with the checksum of the text at its end, and leaves the stream open. */
    public void write(ClusterSnapshot snapshot, OutputStream out) throws IOException {
        SnapshotDocument document = SnapshotDocument.of(snapshot, fingerprint(snapshot));
        byte[] json = MAPPER.writer().with(new SnapshotFileLayout()).writeValueAsBytes(document);
        int lengthWithoutClosingBrace = json.length - 1;
        Checksum checksum = new CRC32C();
        checksum.update(json, 0, lengthWithoutClosingBrace);
        out.write(json, 0, lengthWithoutClosingBrace);
        out.write(ChecksumInputStream.trailer(checksum).getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Returns a hash that stays the same while the cluster is not changed. It leaves out volatile values, and ephemeral
     * consumers, which come and go with their clients.
     */
    public String fingerprint(ClusterSnapshot snapshot) {
        try {
            MessageDigest digest = Sha256.newDigest();
            List<StreamState> streams = snapshot.streams().stream()
                    .map(SnapshotCodec::withoutEphemeralConsumers)
                    .toList();
            ClusterSnapshot stable = snapshot.with(snapshot.servers(), snapshot.meta(), streams);
            var digestStream = new DigestOutputStream(OutputStream.nullOutputStream(), digest);
            MAPPER.stableWriter().writeValue(digestStream, SnapshotDocument.of(stable, null));
            return Sha256.prefixedHex(digest);
        } catch (IOException e) {
            throw new UncheckedIOException("nothing is written anywhere", e);
        }
    }

    private static StreamState withoutEphemeralConsumers(StreamState stream) {
        List<ConsumerState> durable =
                stream.consumers().stream().filter(ConsumerState::durable).toList();
        return durable.size() == stream.consumers().size()
                ? stream
                : stream.with(stream.members(), durable, stream.live());
    }

    /** The result of reading a file. */
    public sealed interface Reading {
        /** A valid snapshot. */
        record Good(ClusterSnapshot snapshot, String fingerprint) implements Reading {}

        /** An invalid snapshot. The reason is a complete message, with the position in the file and the remedy. */
        record Bad(String reason) implements Reading {}
    }

    /**
     * Reads a snapshot. An edited, truncated or foreign file gives a {@link Reading.Bad}, never an exception.
     *
     * @param limit the maximum number of bytes to read
     */
    public Reading read(InputStream in, long limit) {
        var bounded = new BoundedInput(in, limit, () -> new IOException("too large"));
        var checksummed = new ChecksumInputStream(bounded);
        try (var buffered = new BufferedInputStream(checksummed)) {
            requireSupportedFormat(buffered);
            SnapshotDocument document = readDocument(buffered);
            ClusterSnapshot snapshot = document.toSnapshot();
            if (!checksummed.checksum().equals(document.checksum())) {
                return bad("its content was changed after it was written (checksum mismatch)");
            }
            Optional<String> contradiction = SnapshotConsistency.findContradiction(snapshot);
            return contradiction.isPresent()
                    ? bad("the snapshot contradicts itself: " + contradiction.get())
                    : new Reading.Good(snapshot, String.valueOf(document.fingerprint()));
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            return bad(e instanceof JsonEOFException ? "it is truncated" + where : "it is not JSON" + where);
        } catch (FormatException e) {
            return bad(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return bad(bounded.isExceeded() ? FileLimits.describeExcess(limit) : "it cannot be read");
        } catch (ArithmeticException | IllegalArgumentException e) {
            return bad("it contains an invalid value");
        }
    }

    private static Reading.Bad bad(String reason) {
        return new Reading.Bad(
                "Invalid snapshot: " + reason + ".\n\nCreate a new one with `stretchc observe -o FILE`.");
    }

    /** Checks the format before anything else is read, and rewinds the stream. */
    private static void requireSupportedFormat(BufferedInputStream in) throws IOException {
        in.mark(FORMAT_LOOKAHEAD_BYTES);
        byte[] start = in.readNBytes(FORMAT_LOOKAHEAD_BYTES);
        in.reset();
        try (JsonParser parser = MAPPER.createParser(new ByteArrayInputStream(start))) {
            if (parser.nextToken() != JsonToken.START_OBJECT || !"format".equals(parser.nextFieldName())) {
                throw new FormatException("it does not begin with a `format` field");
            }
            int format = parser.nextIntValue(0);
            if (format != FORMAT) {
                throw new FormatException(
                        "its format is " + format + ", but this version of stretchc reads format " + FORMAT);
            }
        }
    }

    private static SnapshotDocument readDocument(InputStream in) throws IOException {
        try (JsonParser parser = MAPPER.createParser(in)) {
            SnapshotDocument document = MAPPER.read(parser, SnapshotDocument.class);
            if (parser.nextToken() != null) {
                throw new FormatException("there is more text after its end");
            }
            return document;
        }
    }
}
