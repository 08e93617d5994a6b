package io.stretchc.driver;

import io.stretchc.driver.StoreFiles.StoredFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Knows which files of a store a hard link protects.
 *
 * <p>nats-server writes to the last message block of a stream, and in some versions empties it in place. It also
 * rewrites indexes, keys, configurations and consumer states in place, and truncates any block of a Raft log. But when
 * it resets, purges or deletes a replica, it only renames and unlinks the earlier blocks (2.9 to 2.15). They hold nearly
 * all bytes. {@code decisions.md} lists the few operations that change one of them.
 *
 * <p>An empty leader can cause one: a replica that catches up drops what precedes the leader's first sequence, and
 * rewrites the block of that sequence in place (2.10.27). Such a leader counts from 1, so it reaches the first block
 * first.
 */
final class MessageBlocks {
    private static final Pattern STREAM_BLOCK =
            Pattern.compile("(jetstream/[^/]+/streams/[^/]+)/msgs/(\\d{1,18})\\.blk");

    private record Block(long number, StoredFile file) {}

    private MessageBlocks() {}

    /** Returns whether a file is a block of a stream or of a Raft log. */
    static boolean isBlock(StoredFile file) {
        return file.path().endsWith(".blk");
    }

    /** Returns the blocks of streams, except for the first and the last one of each. */
    static List<StoredFile> findLinkable(List<StoredFile> files) {
        var blocksByStream = new TreeMap<String, List<Block>>();
        for (StoredFile file : files) {
            Matcher block = STREAM_BLOCK.matcher(file.path());
            if (block.matches()) {
                blocksByStream
                        .computeIfAbsent(block.group(1), stream -> new ArrayList<>())
                        .add(new Block(Long.parseLong(block.group(2)), file));
            }
        }
        return blocksByStream.values().stream()
                .flatMap(blocks -> blocks.stream()
                        .sorted(Comparator.comparingLong(Block::number))
                        .limit(blocks.size() - 1L)
                        .skip(1))
                .map(Block::file)
                .toList();
    }
}
