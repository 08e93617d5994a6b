package io.stretchc.recovery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.FileLimits;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.LineReader;
import io.stretchc.codec.RecordMapper;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.BoundedInput;
import io.stretchc.recovery.journal.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Reads and writes journals; see {@code schema/journal.schema.json}. A journal is append-only, with one numbered line
 * of JSON per entry.
 *
 * <p>The journal decides which steps count as done, so edits must be detected: each line ends with a {@code sum} over
 * the previous line and itself. A last line without a line break was truncated by a crash. It is ignored, since the
 * action that it would have announced had not begun.
 */
public final class JournalCodec {
    public static final int FORMAT = 1;

    private static final String CHECKSUM_KEY = ",\"sum\":\"";
    private static final int CHECKSUM_BYTES = 8;
    private static final String DAMAGED_JOURNAL_REMEDY =
            "Restore the original journal. If you cannot, check the cluster with `stretchc status` and create a new plan.";

    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.EXPLICIT, "event");

    /** The result of reading a file. */
    public sealed interface Reading {
        /**
         * A valid journal.
         *
         * @param bytes the length of the complete lines; anything after them is truncated and must be overwritten
         * @param last the last complete line with its line break; empty if there is none
         */
        record Good(List<Entry> entries, long bytes, String last) implements Reading {}

        /**
         * A file that is not a usable journal. Reason and remedy are complete sentences.
         *
         * @param line the number of the first line that has the defect
         */
        record Bad(Defect defect, int line, String reason, String remedy) implements Reading {}
    }

    /** Why a file is not a usable journal. */
    public enum Defect {
        /** An unfinished last line is not the start of an entry. */
        NOT_A_JOURNAL,
        /** A line is not the JSON of an entry. */
        MALFORMED,
        /** A line has the wrong number, or {@code opened} is not the first entry. */
        OUT_OF_ORDER,
        /** A line does not match its checksum. */
        EDITED,
        /** Another version of stretchc wrote the journal, in a format unknown to this one. */
        OTHER_FORMAT
    }

    /**
     * Formats an entry as a line, with its line break.
     *
     * @param previousLine the previous line; empty for the first line
     */
    public String line(int number, String previousLine, Entry entry) {
        ObjectNode stored = MAPPER.toTree(entry);
        ObjectNode fields = stored.objectNode().put("n", number);
        fields.set("at", stored.remove("at"));
        fields.set("event", stored.remove("event"));
        if (entry instanceof Entry.Opened) {
            fields.put("format", FORMAT);
        }
        fields.setAll(stored);
        String lineStart = JsonText.toLine(fields);
        lineStart = lineStart.substring(0, lineStart.length() - 1);
        return lineStart + CHECKSUM_KEY + checksum(previousLine, lineStart) + "\"}\n";
    }

    private static String checksum(String previousLine, String lineStart) {
        return HexFormat.of().formatHex(Sha256.bytes(previousLine + lineStart), 0, CHECKSUM_BYTES);
    }

    /** Returns whether a line, given without its line break, ends with the right checksum. */
    private static boolean hasValidChecksum(String previousLine, String line) {
        int at = line.lastIndexOf(CHECKSUM_KEY);
        return at >= 0
                && line.substring(at).equals(CHECKSUM_KEY + checksum(previousLine, line.substring(0, at)) + "\"}");
    }

    public Reading read(InputStream in) throws IOException {
        var lines = new LineReader(new BoundedInput(
                in,
                FileLimits.MAX_BYTES,
                () -> new FormatException("it is beyond the limit of " + (FileLimits.MAX_BYTES >> 20) + " MB")));
        var entries = new ArrayList<Entry>();
        int number = 1;
        String previousLine = "";
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (lines.isTruncated()) {
                    if (!couldStartEntry(line, number)) {
                        return damaged(Defect.NOT_A_JOURNAL, number, "it is not a journal entry");
                    }
                    break;
                }
                ObjectNode fields = MAPPER.parseObject(line);
                if (fields.path("n").intValue() != number) {
                    return damaged(Defect.OUT_OF_ORDER, number, "its entry number is " + fields.get("n"));
                }
                JsonNode format = fields.path("format");
                if (number == 1 && format.isInt() && format.intValue() != FORMAT) {
                    return otherFormat(format.intValue());
                }
                Entry entry = MAPPER.read(fields, Entry.class);
                if ((number == 1) != (entry instanceof Entry.Opened)) {
                    return damaged(
                            Defect.OUT_OF_ORDER, number, "`opened` must be the first entry, and occur only once");
                }
                if (!hasValidChecksum(previousLine, line)) {
                    return damaged(
                            Defect.EDITED,
                            number,
                            "the checksum does not match, so this line or the previous one was edited");
                }
                entries.add(entry);
                previousLine = line + "\n";
                number++;
            }
        } catch (FormatException e) {
            return damaged(Defect.MALFORMED, number, String.valueOf(e.getMessage()));
        }
        return new Reading.Good(entries, lines.completeBytes(), previousLine);
    }

    /**
     * Returns whether a truncated line can be the start of an entry. Otherwise the file is not a journal, and {@code
     * apply} must not overwrite it. After a power failure, a file system may have left zeros instead.
     */
    private static boolean couldStartEntry(String line, int number) {
        String lineStart = "{\"n\":" + number + ",";
        return line.startsWith(lineStart) || lineStart.startsWith(line) || line.charAt(0) == 0;
    }

    private static Reading damaged(Defect defect, int line, String problem) {
        return new Reading.Bad(
                defect, line, "Line " + line + " of the journal is invalid: " + problem + ".", DAMAGED_JOURNAL_REMEDY);
    }

    private static Reading otherFormat(int format) {
        return new Reading.Bad(
                Defect.OTHER_FORMAT,
                /* line= */ 1,
                (format < FORMAT ? "An older" : "A newer") + " stretchc wrote this journal in format " + format
                        + "; this version reads format " + FORMAT + ".",
                "Resume the apply with the version that started it. To abandon it, name another journal with `--journal`.");
    }
}
