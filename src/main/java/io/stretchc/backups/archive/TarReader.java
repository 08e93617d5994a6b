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
 * Reads a tar from header to header, verifies the checksum of each, and ends at the two empty blocks. nats-server
 * writes the PAX format.
 */
final class TarReader {
    private static final int BLOCK_BYTES = 512;
    private static final byte[] ZERO_BLOCK = new byte[BLOCK_BYTES];
    private static final int MAX_PAX_HEADER_BYTES = 1 << 20;
    /** Matches a record such as {@code 30 path=msgs/1.blk}, which overrides a field of the next header. */
    private static final Pattern PAX_RECORD = Pattern.compile("(?m)^\\d+ (path|size)=(.*)$");

    private static final int NAME_OFFSET = 0;
    private static final int NAME_BYTES = 100;
    private static final int SIZE_OFFSET = 124;
    private static final int SIZE_BYTES = 12;
    private static final int CHECKSUM_OFFSET = 148;
    private static final int CHECKSUM_BYTES = 8;
    private static final int TYPE_OFFSET = 156;
    private static final byte TYPE_PAX_HEADER = 'x';
    private static final byte TYPE_FILE = '0';
    private static final byte TYPE_FILE_LEGACY = 0;
    private final DataInputStream archive;
    private final byte[] header = new byte[BLOCK_BYTES];

    TarReader(DataInputStream archive) {
        this.archive = archive;
    }

    ArchiveContents readToEnd() throws IOException {
        var paths = new TreeSet<String>();
        var paxRecords = new HashMap<String, String>();
        while (readHeader()) {
            long size = octalField(SIZE_OFFSET, SIZE_BYTES);
            byte type = header[TYPE_OFFSET];
            if (type == TYPE_PAX_HEADER) {
                readPaxHeader(size, paxRecords);
                continue;
            }
            if (type != TYPE_FILE && type != TYPE_FILE_LEGACY) {
                throw DamagedArchiveException.malformed();
            }
            size = paxRecords.containsKey("size") ? Long.parseLong(paxRecords.get("size")) : size;
            archive.skipNBytes((size + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES);
            paths.add(paxRecords.getOrDefault("path", headerField(NAME_OFFSET, NAME_BYTES)));
            paxRecords.clear();
        }
        if (paths.contains("errors.txt")) {
            throw new DamagedArchiveException(ArchiveDamage.SERVER_ERROR);
        }
        if (!paths.contains("meta.inf")) {
            throw new DamagedArchiveException(ArchiveDamage.NO_STREAM_CONFIG);
        }
        Set<String> consumers = paths.stream()
                .filter(path -> path.startsWith("obs/"))
                .map(path -> path.split("/", -1)[1])
                .collect(Collectors.toCollection(TreeSet::new));
        return new ArchiveContents(ArchiveFormat.TAR, consumers, -1, -1);
    }

    /**
     * Reads the next header, and returns false at the end. Only zeros may follow the end; other programs pad with them.
     */
    private boolean readHeader() throws IOException {
        archive.readFully(header);
        if (!isZero(BLOCK_BYTES)) {
            verifyHeaderChecksum();
            return true;
        }
        archive.readFully(header);
        for (int length = BLOCK_BYTES; length >= 0; length = archive.read(header)) {
            if (!isZero(length)) {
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
            boolean inChecksumField = i >= CHECKSUM_OFFSET && i < CHECKSUM_OFFSET + CHECKSUM_BYTES;
            sum += inChecksumField ? ' ' : header[i] & 0xff;
        }
        if (sum != octalField(CHECKSUM_OFFSET, CHECKSUM_BYTES)) {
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

    private long octalField(int offset, int length) {
        return Long.parseLong("0" + headerField(offset, length), 8);
    }
}
