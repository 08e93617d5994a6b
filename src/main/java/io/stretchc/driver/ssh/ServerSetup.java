package io.stretchc.driver.ssh;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.LostSites;
import io.stretchc.driver.Witnesses;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The files of a server besides its revisions: its systemd units, and the boot check with its witnesses. Replacing them
 * does not affect a running server.
 */
record ServerSetup(
        ClusterModel cluster,
        HostLayout layout,
        boolean isFencingEnabled,
        SshSettings settings,
        CompiledServer server) {
    /** A unit in this directory can be masked, unlike one in /etc. */
    private static final String UNIT_DIRECTORY = "/usr/local/lib/systemd/system/";

    static final String WITNESS_SEARCH = PackagedText.read("driver/ssh/greeting.sh") + "\n" + Witnesses.SHELL_FUNCTION;

    static final String BOOT_CHECK = "#!/bin/sh\n" + WITNESS_SEARCH + "\n" + LostSites.SHELL_FUNCTIONS + "\n"
            + PackagedText.read("driver/ssh/boot-check.sh");

    /** Returns the unit under which the server may have been installed without stretchc. */
    Optional<String> findUnmanagedUnit() {
        return Optional.ofNullable(settings.unit())
                .filter(unit -> !server.model().role().votesOnly())
                .map(unit -> ServerModel.expandPlaceholders(
                        unit, server.model().name().text(), server.model().declaredSite()))
                .map(unit -> unit.endsWith(".service") ? unit : unit + ".service");
    }

    /** Returns a digest of what {@link #addTo} writes. Comments do not count, so that rewording causes no change. */
    String digest() {
        String text = String.join(
                "\n",
                serverUnit(),
                BOOT_CHECK,
                server.model().role().title(),
                HostLayout.storeOf(server),
                String.valueOf(needsStore()),
                String.valueOf(findWitnesses()),
                listOtherSites() + findSuperCluster().orElse(""));
        return Sha256.hex(
                text.lines().filter(line -> !line.strip().startsWith("#")).collect(Collectors.joining("\n")));
    }

    /** Installs the server under the driver's own unit. */
    void addTo(HostScript script) {
        writeFile(script, UNIT_DIRECTORY + "nats-" + server.location().instance() + ".service", serverUnit());
        addBootCheckTo(script);
    }

    /** Installs everything but the unit of the server itself. */
    void addBootCheckTo(HostScript script) {
        ServerLocation location = server.location();
        String directory = layout().directory(location);
        script.call("write_setting", "name", location.server())
                .call("write_setting", "role", location.role().title())
                .call("write_setting", "site", String.valueOf(server.model().declaredSite()))
                .call("write_setting", "store", HostLayout.storeOf(server))
                .call("write_setting", "hosts", listHosts())
                .call("write_setting", "other-sites", listOtherSites());
        findSuperCluster().ifPresent(name -> writeFile(script, layout.root() + "/super-cluster", name));
        findWitnesses()
                .ifPresentOrElse(
                        witnesses -> script.call("write_setting", "witnesses", witnesses),
                        () -> script.call("rm", "-f", directory + "/witnesses"));
        if (needsStore()) {
            script.call("write_setting", "needs-store", "");
        } else {
            script.call("rm", "-f", directory + "/needs-store");
        }
        writeFile(script, directory + "/boot-check", BOOT_CHECK);
        writeFile(script, UNIT_DIRECTORY + "nats-" + location.instance() + "-boot.service", bootUnit());
        script.call("finish_setup", digest());
    }

    static void writeFile(HostScript script, String path, String text) {
        script.call("write_file", path, "644", "0", HostScript.encode(text));
    }

    /** By this name, a later plan finds the directory of a cluster that the topology no longer has. */
    private Optional<String> findSuperCluster() {
        HostLayout ofTopology = HostLayout.of(cluster.name());
        return cluster.isSuperCluster() || !layout.equals(ofTopology)
                ? Optional.of(ofTopology.identifier())
                : Optional.empty();
    }

    /** A later plan finds a server on these hosts, even if the topology no longer has its host. */
    private String listHosts() {
        return cluster.all()
                .filter(ServerModel::isDeclared)
                .map(ServerModel::host)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /** A member of a meta group always has data, so its store is empty only if the disk is missing. */
    private boolean needsStore() {
        return server.model().votes() && !cluster.isStandalone();
    }

    /** Lists the servers that let this one start after a boot; empty if it needs none. */
    Optional<String> findWitnesses() {
        return isFencingEnabled ? Witnesses.of(server.model(), cluster).map(Witnesses::toLines) : Optional.empty();
    }

    /** Lists the servers of the other sites, each after the name of its site. See {@link LostSites}. */
    String listOtherSites() {
        return cluster.all()
                .filter(other -> other.isDeclared() && !other.role().votesOnly())
                .filter(other ->
                        !Objects.equals(other.declaredSite(), server.model().declaredSite()))
                .map(other -> LostSites.identifierOf(Objects.requireNonNull(other.declaredSite())) + " "
                        + new Witnesses(List.of(other)).toLines())
                .sorted()
                .collect(Collectors.joining());
    }

    String serverUnit() {
        ServerLocation location = server.location();
        return """
                # Generated by stretchc. Put your own settings in a drop-in.
                [Unit]
                Description=NATS server %1$s
                Wants=network-online.target
                After=network-online.target
                # Only `stretchc apply` and the boot check create this file.
                AssertPathExists=%2$s
                RequiresMountsFor=%7$s
                StartLimitIntervalSec=0

                [Service]
                User=%3$s
                WorkingDirectory=%4$s
                EnvironmentFile=%5$s/environment
                ExecStart=%5$s/nats-server -c %5$s/%6$s
                ExecReload=/bin/sh -c "kill -HUP $MAINPID"
                # Lame duck mode: leaders and clients move away before the host shuts down.
                KillSignal=SIGUSR2
                TimeoutStopSec=150
                Restart=on-failure
                RestartSec=2
                LimitNOFILE=800000
                NoNewPrivileges=yes
                """.formatted(
                        location.instance(),
                        layout().permit(location),
                        settings.serviceUser(),
                        HostLayout.HOME,
                        layout().currentRevision(location),
                        HostLayout.CONFIGURATION,
                        quoteStoreOf(server));
    }

    /** Returns the store as a path in a unit. Only its command lines expand variables. */
    static String quoteStoreOf(CompiledServer server) {
        return Adoption.quoteForSystemd(HostLayout.storeOf(server)).replace("$$", "$");
    }

    private String bootUnit() {
        ServerLocation location = server.location();
        return """
                # Generated by stretchc. `journalctl -u nats-%1$s-boot` shows why the server has not started.
                [Unit]
                Description=Boot check of NATS server %1$s
                Wants=network-online.target
                After=network-online.target

                [Service]
                ExecStart=/bin/sh %2$s/boot-check %2$s %3$s

                [Install]
                WantedBy=multi-user.target
                """.formatted(location.instance(), layout().directory(location), layout().permit(location));
    }
}
