package io.stretchc.backups.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;

/** The format of a stream's archive, which depends on the server that made it. */
public enum ArchiveFormat {
    /** A tar of the store's files, written up to nats-server 2.14. Later versions can restore it too. */
    @JsonProperty("tar")
    TAR("stream.tar.s2"),
    /** A list of messages with an end marker, written from nats-server 2.15 on. Earlier versions cannot restore it. */
    @JsonProperty("messages")
    MESSAGES("stream.arc.s2");

    private final String fileName;

    ArchiveFormat(String fileName) {
        this.fileName = fileName;
    }

    /** Returns the file name that the {@code nats} CLI 0.5.1 uses. Earlier versions call both {@code stream.tar.s2}. */
    public String fileName() {
        return fileName;
    }

    public boolean isRestorableBy(ServerVersion version) {
        return this == TAR || ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(version);
    }
}
