package io.stretchc.cli;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Adds the chained checksums that {@code apply} writes to hand-written journal entries. Shares no code with it. */
final class JournalChecksums {
    private JournalChecksums() {}

    static String of(String lines) {
        var journal = new StringBuilder();
        String previousLine = "";
        for (String line : lines.lines().toList()) {
            String withoutBrace = line.substring(0, line.length() - 1);
            String checksum = sha256(previousLine + withoutBrace).substring(0, 16);
            previousLine = withoutBrace + ",\"sum\":\"" + checksum + "\"}\n";
            journal.append(previousLine);
        }
        return journal.toString();
    }

    static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
