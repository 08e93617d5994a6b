package io.stretchc.driver.ssh;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A secret that this machine has, and that a host lacks or has with other content. */
record SecretTransfer(Kind kind, String name, SecretContent secret, boolean replaces) {
    enum Kind {
        VARIABLE,
        /** A file that is part of a revision. */
        INCLUDE,
        /** A file at a path of the topology's choosing, which the servers of a host may share. */
        FILE
    }

    /** Which secrets of a host an operation replaces. Those that it lacks are always sent. */
    enum Policy {
        /** For a standby server that starts in a failover: what was prepared matches the running servers. */
        KEEP,
        /** For a server that does not run: all but the files that a running server of the host uses. */
        REPLACE_UNUSED,
        /** For a change that the plan lists. */
        REPLACE
    }

    /** Compares the local secrets of a server with those on its host. */
    static List<SecretTransfer> findAll(CompiledServer server, HostReport host, LocalSecrets secrets)
            throws HostException {
        ServerInspection installed = host.server(server.location());
        var transfers = new ArrayList<SecretTransfer>();
        for (String name : server.variables()) {
            secrets.findVariable(name)
                    .flatMap(secret -> of(
                            Kind.VARIABLE,
                            name,
                            secret,
                            installed.variableDigests().get(name)))
                    .ifPresent(transfers::add);
        }
        for (String path : server.includes()) {
            secrets.findFile(server, path)
                    .flatMap(secret -> of(
                            Kind.INCLUDE, path, secret, installed.fileDigests().get(path)))
                    .ifPresent(transfers::add);
        }
        for (String path : server.files()) {
            secrets.findFile(server, path)
                    .flatMap(secret ->
                            of(Kind.FILE, path, secret, host.fileDigest(path).orElse(null)))
                    .ifPresent(transfers::add);
        }
        return transfers;
    }

    private static Optional<SecretTransfer> of(
            Kind kind, String name, SecretContent secret, @Nullable String installedDigest) {
        return secret.digest().equals(installedDigest)
                ? Optional.empty()
                : Optional.of(new SecretTransfer(kind, name, secret, installedDigest != null));
    }

    /** Returns the name under which a plan lists the replacement. */
    String settingName() {
        return kind == Kind.VARIABLE ? SettingChange.nameOfVariable(name) : "file " + name;
    }

    /** A server reads files again at a reload, but its environment only when it starts. */
    boolean needsRestart() {
        return kind == Kind.VARIABLE;
    }
}
