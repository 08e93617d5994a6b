package io.stretchc.backups.archive;

import io.stretchc.backups.manifest.ArchiveFormat;
import java.util.Set;

/**
 * What a verified archive contains.
 *
 * @param consumers the names of the consumers whose state it has
 * @param messages the number of messages; -1 for a tar, whose message blocks only a server can read
 * @param lastSequence the sequence of the last message; -1 for a tar
 */
public record ArchiveContents(ArchiveFormat format, Set<String> consumers, long messages, long lastSequence) {}
