package io.stretchc.nats;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what a server sends, and turns the headers that it delivers to a {@link MessageScan} into a payload. nats-server
 * stores any bytes as headers, but the client library drops its connection when it cannot parse them, as when they are not
 * ASCII (jnats 2.26.4). Everything else passes unchanged.
 */
final class ScanDeliveryFilter {
    /** The subject, the subscription and any reply subject, then the size of the headers and the total size. */
    private static final Pattern WITH_HEADERS = Pattern.compile("HMSG (\\S+ \\S+ +(\\S+ )?)\\d+ (\\d{1,10})\r\n");

    private static final Pattern WITHOUT_HEADERS = Pattern.compile("MSG \\S+ \\S+ +(?:\\S+ )?(\\d{1,10})\r\n");
    private static final int LINE_BREAK_BYTES = 2;

    /** A longer line is passed on in parts. */
    private static final int MAX_LINE_BYTES = 1 << 16;

    private final InputStream server;
    private ByteBuffer line = ByteBuffer.allocate(0);
    private long bytesUntilNextLine;

    ScanDeliveryFilter(InputStream server) {
        this.server = new BufferedInputStream(server);
    }

    /** Behaves like {@link InputStream#read(byte[], int, int)}. */
    int read(byte[] destination, int offset, int length) throws IOException {
        if (!line.hasRemaining() && bytesUntilNextLine > 0) {
            int count = server.read(destination, offset, (int) Math.min(length, bytesUntilNextLine));
            bytesUntilNextLine -= Math.max(0, count);
            return count;
        }
        if (!line.hasRemaining()) {
            line = ByteBuffer.wrap(translate(readLine()).getBytes(ISO_8859_1));
        }
        if (!line.hasRemaining()) {
            return -1;
        }
        int count = Math.min(length, line.remaining());
        line.get(destination, offset, count);
        return count;
    }

    private String readLine() throws IOException {
        var bytes = new ByteArrayOutputStream();
        for (int next = server.read(); next >= 0; next = server.read()) {
            bytes.write(next);
            if (next == '\n' || bytes.size() == MAX_LINE_BYTES) {
                break;
            }
        }
        return bytes.toString(ISO_8859_1);
    }

    /** Returns the line for the client library, and notes the size of the message that follows it. */
    private String translate(String received) {
        Matcher plain = WITHOUT_HEADERS.matcher(received);
        if (plain.matches()) {
            bytesUntilNextLine = Long.parseLong(plain.group(1)) + LINE_BREAK_BYTES;
            return received;
        }
        Matcher message = WITH_HEADERS.matcher(received);
        if (!message.matches()) {
            return received;
        }
        bytesUntilNextLine = Long.parseLong(message.group(3)) + LINE_BREAK_BYTES;
        String reply = message.group(2);
        boolean isForScan =
                reply != null && reply.startsWith("$JS.ACK.") && reply.contains("." + MessageScan.CONSUMER_PREFIX);
        return isForScan ? "MSG " + message.group(1) + message.group(3) + "\r\n" : received;
    }
}
