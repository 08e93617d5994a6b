package io.stretchc.platform.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The content of a text file: UTF-8, unless a byte-order mark names UTF-16, which Windows PowerShell writes, or UTF-32.
 *
 * @param text without the mark; bytes that are invalid in the encoding have become U+FFFD
 */
public record UnicodeText(String text, Charset encoding, boolean hasByteOrderMark, boolean isWellFormed) {
    public static UnicodeText decode(byte[] bytes) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setByteArray(bytes)
                .setByteOrderMarks(
                        ByteOrderMark.UTF_8,
                        ByteOrderMark.UTF_16BE,
                        ByteOrderMark.UTF_16LE,
                        ByteOrderMark.UTF_32BE,
                        ByteOrderMark.UTF_32LE)
                .get()) {
            Charset encoding = in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
            byte[] content = in.readAllBytes();
            return new UnicodeText(
                    new String(content, encoding), encoding, in.hasBOM(), isWellFormed(content, encoding));
        } catch (IOException e) {
            throw new UncheckedIOException("an array is always readable", e);
        }
    }

    /** Returns whether the file is UTF-16 or UTF-32 without a mark. Its first character then has a zero byte. */
    public boolean lacksByteOrderMark() {
        return !hasByteOrderMark && (text.startsWith("\0") || text.startsWith("\0", 1));
    }

    private static boolean isWellFormed(byte[] content, Charset encoding) {
        try {
            encoding.newDecoder().decode(ByteBuffer.wrap(content));
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }
}
