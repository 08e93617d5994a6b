package io.stretchc.backups.archive;

import java.io.IOException;

/**
 * An archive was truncated or modified, or is another kind of file. The message continues a sentence that begins with
 * "the archive".
 */
public final class DamagedArchiveException extends IOException {
    private final ArchiveDamage damage;

    DamagedArchiveException(ArchiveDamage damage) {
        super(damage.description());
        this.damage = damage;
    }

    public ArchiveDamage damage() {
        return damage;
    }

    static DamagedArchiveException malformed() {
        return new DamagedArchiveException(ArchiveDamage.MALFORMED);
    }
}
