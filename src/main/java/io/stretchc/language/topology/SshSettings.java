package io.stretchc.language.topology;

import org.jspecify.annotations.Nullable;

/**
 * The keys of {@code lifecycle} for the kind {@code ssh}.
 *
 * @param user the SSH user; null for the one that the SSH configuration selects
 * @param port the SSH port; null for the one that the SSH configuration selects
 * @param serviceUser the user that runs nats-server
 * @param secrets the local directory with certificates, keys and included files, relative to the topology file
 * @param binaries the local directory with unpacked releases of nats-server; null to fetch them
 * @param unit the systemd unit under which servers already run; null if there are none to adopt
 */
public record SshSettings(
        @Nullable String user,
        @Nullable Integer port,
        String serviceUser,
        String secrets,
        @Nullable String binaries,
        @Nullable String unit) {
    public static final SshSettings DEFAULT = new SshSettings(null, null, "nats", "secrets", null, null);
}
