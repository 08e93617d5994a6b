package io.stretchc.codec;

import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads UTF-8 text line by line, and refuses a line that is too long, or too many, before they are in memory. */
public final class LineReader {
    private final InputStream in;
    private final byte[] buffer = new byte[1 << 16];
    private int position;
    private int bufferLength;
    private byte[] line = new byte[1024];
    private int length;
    private long completeBytes;
    private int completeLines;
    private boolean isTruncated;

    public LineReader(InputStream in) {
        this.in = in;
    }

    /** Returns the next line without its line break, or null at the end of the input. */
    public @Nullable String readLine() throws IOException {
        length = 0;
        while (true) {
            if (position == bufferLength) {
                position = 0;
                bufferLength = Math.max(0, in.read(buffer));
                if (bufferLength == 0) {
                    isTruncated = length > 0;
                    return isTruncated ? new String(line, 0, length, StandardCharsets.UTF_8) : null;
                }
            }
            int from = position;
            while (position < bufferLength && buffer[position] != '\n') {
                position++;
            }
            appendToLine(from);
            if (position < bufferLength) {
                position++;
                completeBytes += length + 1;
                countLine();
                return decodeLine();
            }
        }
    }

    /** Returns whether the last line that was read had no line break, as after a crash. */
    public boolean isTruncated() {
        return isTruncated;
    }

    /** Returns the total size in bytes of the complete lines read so far. */
    public long completeBytes() {
        return completeBytes;
    }

    private void countLine() throws FormatException {
        completeLines++;
        if (completeLines > FileLimits.MAX_LINES) {
            throw new FormatException(
                    "it is beyond the limit of " + Messages.formatNumber(FileLimits.MAX_LINES) + " lines");
        }
    }

    private void appendToLine(int from) throws FormatException {
        int more = position - from;
        if (length + more > FileLimits.MAX_LINE_BYTES) {
            throw new FormatException("it is longer than the limit of " + (FileLimits.MAX_LINE_BYTES >> 20) + " MB");
        }
        if (length + more > line.length) {
            line = Arrays.copyOf(line, Math.max(2 * line.length, length + more));
        }
        System.arraycopy(buffer, from, line, length, more);
        length += more;
    }

    private String decodeLine() throws FormatException {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(line, 0, length))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new FormatException("it is not UTF-8 text");
        }
    }
}
