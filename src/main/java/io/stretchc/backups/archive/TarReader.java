package io.stretchc.backups.archive;

import io.stretchc.backups.manifest.ArchiveFormat;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Walks through a tar from header to header, checks the sum of each, and ends at the two empty blocks. Servers write the
 * PAX format.
 */
final class TarReader {
    private static final int BLOCK_BYTES = 512;
    private static final byte[] ZERO_BLOCK = new byte[BLOCK_BYTES];
    private static final int MAX_PAX_HEADER_BYTES = 1 << 20;
    /** A record such as {@code 30 path=msgs/1.blk}, which replaces what the next header says. */
    private static final Pattern PAX_RECORD = Pattern.compile("(?m)^\\d+ (path|size)=(.*)$");

    private final DataInputStream archive;
    private final byte[] header = new byte[BLOCK_BYTES];

    TarReader(DataInputStream archive) {
        this.archive = archive;
    }

    ArchiveContents readToEnd() throws IOException {
        var paths = new TreeSet<String>();
        var paxRecords = new HashMap<String, String>();
        while (readHeader()) {
            long size = Long.parseLong("0" + headerField(124, 12), 8);
            if (header[156] == 'x') {
                readPaxHeader(size, paxRecords);
                continue;
            }
            if (header[156] != '0' && header[156] != 0) {
                throw DamagedArchiveException.malformed();
            }
            size = paxRecords.containsKey("size") ? Long.parseLong(paxRecords.get("size")) : size;
            archive.skipNBytes((size + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES);
            paths.add(paxRecords.getOrDefault("path", headerField(0, 100)));
            paxRecords.clear();
        }
        if (paths.contains("errors.txt")) {
            throw new DamagedArchiveException("is not complete: the server that wrote it reported an error");
        }
        if (!paths.contains("meta.inf")) {
            throw new DamagedArchiveException("has no configuration of a stream in it");
        }
        Set<String> consumers = paths.stream()
                .filter(path -> path.startsWith("obs/"))
                .map(path -> path.split("/", -1)[1])
                .collect(Collectors.toCollection(TreeSet::new));
        return new ArchiveContents(ArchiveFormat.TAR, consumers, -1, -1);
    }

    /** Reads the next header. Nothing may follow the last one except zeros, with which other programs fill the last record. */
    private boolean readHeader() throws IOException {
        archive.readFully(header);
        if (!isZero(BLOCK_BYTES)) {
            verifyHeaderChecksum();
            return true;
        }
        archive.readFully(header);
        for (int n = BLOCK_BYTES; n >= 0; n = archive.read(header)) {
            if (!isZero(n)) {
                throw DamagedArchiveException.malformed();
            }
        }
        return false;
    }

    private boolean isZero(int length) {
        return Arrays.equals(header, 0, length, ZERO_BLOCK, 0, length);
    }

    private void verifyHeaderChecksum() throws DamagedArchiveException {
        long sum = 0;
        for (int i = 0; i < BLOCK_BYTES; i++) {
            sum += i >= 148 && i < 156 ? ' ' : header[i] & 0xff;
        }
        if (sum != Long.parseLong("0" + headerField(148, 8), 8)) {
            throw DamagedArchiveException.malformed();
        }
    }

    private void readPaxHeader(long size, Map<String, String> paxRecords) throws IOException {
        if (size > MAX_PAX_HEADER_BYTES) {
            throw DamagedArchiveException.malformed();
        }
        var text = new byte[(int) size];
        archive.readFully(text);
        archive.skipNBytes((BLOCK_BYTES - size % BLOCK_BYTES) % BLOCK_BYTES);
        PAX_RECORD
                .matcher(new String(text, StandardCharsets.UTF_8))
                .results()
                .forEach(r -> paxRecords.put(r.group(1), r.group(2)));
    }

    private String headerField(int offset, int length) {
        return new String(header, offset, length, StandardCharsets.UTF_8)
                .replaceFirst("(?s)\0.*", "")
                .strip();
    }
}
