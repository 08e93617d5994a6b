package io.stretchc.cluster.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.io.SerializedString;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.Contradiction;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.JsonReader;
import io.stretchc.codec.Mapping;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.BoundedInput;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.zip.CheckedOutputStream;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/**
 * Snapshots as files, see {@code schema/snapshot.schema.json}. Equal snapshots give the same bytes. Each server and
 * each stream has a line of its own, so that two files can be compared line by line. Values that look like secrets are
 * redacted, in the file and for the fingerprint.
 */
public final class SnapshotCodec {
    /** Version of the format. */
    public static final int FORMAT = 1;

    private static final int PIECE = 64 * 1024;
    private static final Mapping SNAPSHOT = Mapping.Style.SPARSE.of(ClusterSnapshot.class);

    /** Writes a snapshot as UTF-8, with the checksum of the text at its end, and leaves the stream open. */
    public void write(ClusterSnapshot snapshot, OutputStream out) throws IOException {
        Checksum checksum = ChecksumInputStream.fresh();
        write(snapshot, fingerprint(snapshot), new CheckedOutputStream(out, checksum));
        out.write((",\n\"checksum\":\"" + ChecksumInputStream.text(checksum) + "\"\n}\n")
                .getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The fingerprint, which stays the same while nobody changes the cluster: {@code sha256:} and the hash of the
     * canonical JSON. It leaves out what changes by itself, and consumers that are not durable, which come and go with
     * their clients.
     */
    public String fingerprint(ClusterSnapshot snapshot) {
        try {
            MessageDigest digest = Sha256.begin();
            List<StreamState> streams =
                    snapshot.streams().stream().map(SnapshotCodec::lasting).toList();
            ClusterSnapshot stable = snapshot.with(snapshot.servers(), snapshot.meta(), streams);
            write(stable, null, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
            digest.update((byte) '}');
            return Sha256.named(digest);
        } catch (IOException e) {
            throw new UncheckedIOException("nothing is written anywhere", e);
        }
    }

    private static StreamState lasting(StreamState stream) {
        List<ConsumerState> durable =
                stream.consumers().stream().filter(ConsumerState::durable).toList();
        return durable.size() == stream.consumers().size()
                ? stream
                : stream.with(stream.members(), durable, stream.now());
    }

    /** Writes everything but the end; without a fingerprint, only what it covers. */
    private static void write(ClusterSnapshot snapshot, @Nullable String fingerprint, OutputStream out)
            throws IOException {
        boolean whole = fingerprint != null;
        Mapping.Style style = whole ? Mapping.Style.SPARSE : Mapping.Style.STABLE;
        List<StreamState> redacted =
                snapshot.streams().stream().map(StreamState::redacted).toList();
        Map<String, Object> tree =
                style.of(ClusterSnapshot.class).tree(snapshot.with(snapshot.servers(), snapshot.meta(), redacted));
        JsonGenerator json = JsonText.FACTORY.createGenerator(out).setRootValueSeparator(new SerializedString(""));
        String line = whole ? "\n" : "";
        json.writeRaw("{" + line + "\"format\":" + FORMAT);
        if (whole) {
            json.writeRaw(",\n\"fingerprint\":\"" + fingerprint + "\"");
        }
        for (Map.Entry<String, Object> field : tree.entrySet()) {
            json.writeRaw("," + line + "\"" + field.getKey() + "\":");
            if (field.getValue() instanceof List<?> entries && !entries.isEmpty()) {
                String before = "[";
                for (Object entry : entries) {
                    json.writeRaw(before + line);
                    JsonResult.write(entry, json);
                    before = ",";
                }
                json.writeRaw(line + "]");
            } else {
                JsonResult.write(field.getValue(), json);
            }
        }
        json.flush();
    }

    /** The result of reading a file. */
    public sealed interface Reading {
        /** A valid snapshot. */
        record Good(ClusterSnapshot snapshot, String fingerprint) implements Reading {}

        /**
         * No valid snapshot. The reason is a sentence that says what to do, with the place in the file if there is one.
         */
        record Bad(String reason) implements Reading {}
    }

    /**
     * Reads a snapshot. A file that was edited, cut off or never was a snapshot gives a result with the reason, never
     * an exception.
     *
     * @param limit greatest number of bytes to read
     * @param executor is there for programs that still give one
     */
    public Reading read(InputStream in, long limit, Executor executor) {
        return read(in, limit);
    }

    /** The same. */
    public Reading read(InputStream in, long limit) {
        var bounded = new BoundedInput(in, limit, () -> new IOException("too large"));
        var sealed = new ChecksumInputStream(bounded);
        try (JsonParser parser = JsonText.FACTORY.createParser(new BufferedInputStream(sealed, PIECE))) {
            Map<String, Object> fields = fields(parser);
            var snapshot = (ClusterSnapshot) SNAPSHOT.read(fields);
            if (!sealed.checksum().equals(fields.get("checksum"))) {
                return bad("its content was changed after it was written (checksum mismatch)");
            }
            Optional<String> contradiction = Contradiction.in(snapshot);
            return contradiction.isPresent()
                    ? bad("the snapshot contradicts itself: " + contradiction.get())
                    : new Reading.Good(snapshot, String.valueOf(fields.get("fingerprint")));
        } catch (JsonProcessingException e) {
            JsonLocation at = e.getLocation();
            String where = at == null ? "" : " at line " + at.getLineNr() + ", column " + at.getColumnNr();
            return bad(e instanceof JsonEOFException ? "it is cut off" + where : "it is not JSON" + where);
        } catch (FormatException e) {
            return bad(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return bad(bounded.exceeded() ? "it is larger than " + limit + " bytes" : "it cannot be read");
        } catch (ArithmeticException | IllegalArgumentException e) {
            return bad("it contains a value that is not possible in a snapshot");
        }
    }

    private static Reading.Bad bad(String why) {
        return new Reading.Bad(
                "This is not a valid snapshot: " + why + ". Make a new one with `stretchc observe -o FILE`.");
    }

    private static Map<String, Object> fields(JsonParser parser) throws IOException {
        if (parser.nextToken() != JsonToken.START_OBJECT || !"format".equals(parser.nextFieldName())) {
            throw new FormatException("it does not begin with its format");
        }
        int format = parser.nextIntValue(0);
        if (format != FORMAT) {
            throw new FormatException("its format is " + format + ", and this stretchc reads format " + FORMAT);
        }
        Map<String, Object> fields = new JsonReader(parser).fields(SNAPSHOT);
        if (parser.nextToken() != null) {
            throw new FormatException("there is more text after its end");
        }
        return fields;
    }
}
