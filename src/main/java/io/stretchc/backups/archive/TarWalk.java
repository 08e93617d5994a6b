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
final class TarWalk {
    private static final int BLOCK = 512;
    private static final byte[] EMPTY = new byte[BLOCK];
    private static final int LARGEST_EXTENSION = 1 << 20;
    /** A record such as {@code 30 path=msgs/1.blk}, which replaces what the next header says. */
    private static final Pattern RECORD = Pattern.compile("(?m)^\\d+ (path|size)=(.*)$");

    private final DataInputStream archive;
    private final byte[] header = new byte[BLOCK];

    TarWalk(DataInputStream archive) {
        this.archive = archive;
    }

    Contents walk() throws IOException {
        var paths = new TreeSet<String>();
        var records = new HashMap<String, String>();
        while (next()) {
            long size = Long.parseLong("0" + text(124, 12), 8);
            if (header[156] == 'x') {
                read(size, records);
                continue;
            }
            if (header[156] != '0' && header[156] != 0) {
                throw DamagedArchiveException.misshapen();
            }
            size = records.containsKey("size") ? Long.parseLong(records.get("size")) : size;
            archive.skipNBytes((size + BLOCK - 1) / BLOCK * BLOCK);
            paths.add(records.getOrDefault("path", text(0, 100)));
            records.clear();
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
        return new Contents(ArchiveFormat.TAR, consumers, -1, -1);
    }

    /** Reads the next header. Nothing may follow the last one except zeros, with which other programs fill the last record. */
    private boolean next() throws IOException {
        archive.readFully(header);
        if (!empty(BLOCK)) {
            sum();
            return true;
        }
        archive.readFully(header);
        for (int n = BLOCK; n >= 0; n = archive.read(header)) {
            if (!empty(n)) {
                throw DamagedArchiveException.misshapen();
            }
        }
        return false;
    }

    private boolean empty(int length) {
        return Arrays.equals(header, 0, length, EMPTY, 0, length);
    }

    private void sum() throws DamagedArchiveException {
        long sum = 0;
        for (int i = 0; i < BLOCK; i++) {
            sum += i >= 148 && i < 156 ? ' ' : header[i] & 0xff;
        }
        if (sum != Long.parseLong("0" + text(148, 8), 8)) {
            throw DamagedArchiveException.misshapen();
        }
    }

    private void read(long size, Map<String, String> records) throws IOException {
        if (size > LARGEST_EXTENSION) {
            throw DamagedArchiveException.misshapen();
        }
        var text = new byte[(int) size];
        archive.readFully(text);
        archive.skipNBytes((BLOCK - size % BLOCK) % BLOCK);
        RECORD.matcher(new String(text, StandardCharsets.UTF_8))
                .results()
                .forEach(r -> records.put(r.group(1), r.group(2)));
    }

    private String text(int at, int length) {
        return new String(header, at, length, StandardCharsets.UTF_8)
                .replaceFirst("(?s)\0.*", "")
                .strip();
    }
}
