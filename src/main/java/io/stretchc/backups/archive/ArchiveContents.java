package io.stretchc.backups.archive;

import io.stretchc.backups.manifest.ArchiveFormat;
import java.util.Set;

/**
 * The content of an archive that was read to its end.
 *
 * @param consumers names of the consumers whose state is in it
 * @param messages number of messages; -1 if only the server can count them, as in the block files of a tar
 * @param lastSequence sequence of the last message; -1 if only the server can tell
 */
public record ArchiveContents(ArchiveFormat format, Set<String> consumers, long messages, long lastSequence) {}
