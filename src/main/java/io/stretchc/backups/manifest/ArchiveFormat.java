package io.stretchc.backups.manifest;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;

/** The format of a stream's archive, which depends on the server that made it. */
public enum ArchiveFormat {
    /** A tar of the store's files: up to nats-server 2.14. Later servers restore it too. */
    @JsonProperty("tar")
    TAR("stream.tar.s2"),
    /** A list of messages with a mark at its end: from nats-server 2.15 on. Only these servers restore it. */
    @JsonProperty("messages")
    MESSAGES("stream.arc.s2");

    private final String fileName;

    ArchiveFormat(String fileName) {
        this.fileName = fileName;
    }

    /** The name of the file, as in the {@code nats} CLI (0.5.1; earlier versions call both {@code stream.tar.s2}). */
    public String fileName() {
        return fileName;
    }

    /** Returns whether a server can restore it. */
    public boolean isRestorableBy(ServerVersion version) {
        return this == TAR || ServerFact.ARCHIVES_BY_MESSAGE.isTrueFor(version);
    }
}
