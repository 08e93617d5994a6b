package io.stretchc.lab.codec;

import io.stretchc.codec.FormatException;
import io.stretchc.codec.JsonTree;
import io.stretchc.codec.Kinds;
import io.stretchc.codec.Lines;
import io.stretchc.codec.Mapping;
import io.stretchc.lab.ledger.Header;
import io.stretchc.lab.ledger.LedgerEntry;
import io.stretchc.lab.ledger.LedgerException;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.platform.json.JsonResult;
import java.io.IOException;
import java.io.InputStream;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Ledgers as files: one line of JSON for each entry, with the header first. Lines are only appended. A last line that
 * was cut off, as by a crash, is left out and reported. Any other line that does not fit is a fault that names its
 * number.
 */
public final class LedgerCodec {
    /** Version of the format. */
    public static final int FORMAT = 1;

    private static final String ENTRY = "entry";
    private static final String HEADER = "header";

    private final Kinds kinds = Kinds.of(LedgerEntry.class, Mapping.Style.SPARSE);

    /** The first line, without its end. */
    public String line(Header header) {
        var fields = new LinkedHashMap<String, Object>();
        fields.put(ENTRY, HEADER);
        fields.put("format", FORMAT);
        fields.putAll(Mapping.Style.SPARSE.of(Header.class).tree(header));
        return JsonResult.line(fields);
    }

    /** The line of an entry, without its end. */
    public String line(LedgerEntry entry) {
        return JsonResult.line(Mapping.Style.SPARSE.of(entry.getClass()).tree(entry, ENTRY));
    }

    /** Reads a ledger to its end. */
    public LedgerIndex read(InputStream in) throws LedgerException, IOException {
        var lines = new Lines(in);
        LedgerIndex book = null;
        int number = 1;
        try {
            for (String line = lines.next(); line != null; line = lines.next()) {
                if (book == null) {
                    book = new LedgerIndex(header(line));
                } else {
                    book.add((LedgerEntry) kinds.read(JsonTree.read(line), ENTRY));
                }
                number++;
            }
        } catch (FormatException e) {
            if (book == null || !lines.cutOff()) {
                throw new LedgerException(
                        "Line " + number + " is not a line that `stretchc lab load` writes: " + e.getMessage() + ".");
            }
            book.tear();
        } catch (LedgerException e) {
            throw new LedgerException("Line " + number + " contradicts the lines before it: " + e.getMessage()
                    + ". A ledger must not be edited.");
        }
        if (book == null) {
            throw new LedgerException("It is empty.");
        }
        return book;
    }

    private static Header header(String line) throws FormatException {
        Map<String, Object> fields = JsonTree.read(line);
        if (!HEADER.equals(fields.get(ENTRY))) {
            throw new FormatException("a ledger begins with its header");
        }
        if (!Integer.valueOf(FORMAT).equals(fields.get("format"))) {
            throw new FormatException("its format is " + fields.get("format") + ", and this stretchc reads " + FORMAT);
        }
        return (Header) Mapping.Style.SPARSE.of(Header.class).read(fields);
    }
}
