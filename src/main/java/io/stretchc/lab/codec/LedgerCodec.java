package io.stretchc.lab.codec;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.FormatException;
import io.stretchc.codec.KeyPolicy;
import io.stretchc.codec.LineReader;
import io.stretchc.codec.RecordMapper;
import io.stretchc.lab.ledger.LedgerDefect;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.platform.json.JsonText;
import java.io.IOException;
import java.io.InputStream;

/**
 * Reads and writes ledgers: append-only files with a header line, then one line of JSON per entry. A last line that a
 * crash truncated is skipped and reported. Any other invalid line is an error that names its line number.
 */
public final class LedgerCodec {
    /** Version of the format. */
    public static final int FORMAT = 1;

    private static final String ENTRY = "entry";
    private static final String HEADER = "header";

    private static final RecordMapper MAPPER = new RecordMapper(KeyPolicy.SPARSE, ENTRY);

    /** Formats the header, which is the first line, without a line break. */
    public String line(LedgerHeader header) {
        ObjectNode fields =
                JsonNodeFactory.instance.objectNode().put(ENTRY, HEADER).put("format", FORMAT);
        fields.setAll(MAPPER.toTree(header));
        return JsonText.toLine(fields);
    }

    /** Formats an entry, without a line break. */
    public String line(LedgerEntry entry) {
        return JsonText.toLine(MAPPER.toTree(entry));
    }

    public LedgerIndex read(InputStream in) throws LedgerException, IOException {
        var lines = new LineReader(in);
        LedgerIndex index = null;
        int number = 1;
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (index == null) {
                    index = new LedgerIndex(header(line));
                } else {
                    index.add(MAPPER.read(MAPPER.parseObject(line), LedgerEntry.class));
                }
                number++;
            }
        } catch (FormatException e) {
            if (index == null || !lines.isTruncated()) {
                throw new LedgerException(
                        LedgerDefect.MALFORMED_LINE,
                        "Line " + number + " is not a valid ledger entry: " + e.getMessage() + ".");
            }
            index.markTorn();
        } catch (LedgerException e) {
            throw new LedgerException(
                    e.defect(),
                    "Line " + number + " contradicts earlier lines: " + e.getMessage()
                            + ". Use the unedited file that `stretchc lab load` wrote.");
        }
        if (index == null) {
            throw new LedgerException(LedgerDefect.EMPTY, "The file is empty.");
        }
        return index;
    }

    private static LedgerHeader header(String line) throws FormatException {
        ObjectNode fields = MAPPER.parseObject(line);
        if (!HEADER.equals(fields.path(ENTRY).asText())) {
            throw new FormatException("expected the header");
        }
        if (fields.path("format").intValue() != FORMAT) {
            throw new FormatException("format " + fields.get("format") + " is not supported (expected " + FORMAT + ")");
        }
        return MAPPER.read(fields, LedgerHeader.class);
    }
}
