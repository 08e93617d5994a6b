package io.stretchc.driver.ssh;

import io.stretchc.driver.CompiledServer;
import io.stretchc.language.topology.Password;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The credentials of the running servers, for a standby server that starts beside them. This machine, the topology and
 * what was prepared on the host may all be older or newer than what the clients use.
 *
 * @param survivors the regular servers that run on the standby's own host; if there are none, those on the other hosts
 */
record SurvivorCredentials(SshHosts hosts, List<Survivor> survivors) {
    record Survivor(CompiledServer server, ServerInspection installed) {}

    static SurvivorCredentials findFor(SshHosts hosts, CompiledServer standby) {
        List<Survivor> neighbours = findRunning(hosts, hosts.serversOn(standby.host()));
        return new SurvivorCredentials(hosts, neighbours.isEmpty() ? findRunning(hosts, hosts.servers()) : neighbours);
    }

    private static List<Survivor> findRunning(SshHosts hosts, List<CompiledServer> servers) {
        return servers.stream()
                .filter(server -> !server.model().role().votesOnly())
                .flatMap(server -> hosts.findReport(server.host()).stream()
                        .map(host -> new Survivor(server, host.server(server.location()))))
                .filter(survivor -> survivor.installed().isRunning())
                .toList();
    }

    /** Gives a standby the installed accounts. Those of an adopted server are unknown until its first change. */
    CompiledServer withInstalledAccounts(CompiledServer standby) {
        return survivors.stream()
                .map(survivor -> survivor.installed().accounts())
                .filter(accounts -> !accounts.isEmpty())
                .findFirst()
                .flatMap(standby::withAccounts)
                .orElse(standby);
    }

    /** Returns the variables and included files that a standby takes from a survivor on its host. */
    List<InheritedSecret> findInherited(CompiledServer standby) {
        var inherited = new ArrayList<InheritedSecret>();
        for (String name : standby.variables()) {
            InheritedSecret.findVariable(hosts, standby, findNeighbours(standby), name)
                    .ifPresent(inherited::add);
        }
        for (String path : standby.includes()) {
            findNeighbours(standby).stream()
                    .filter(survivor -> survivor.installed().fileDigests().containsKey(path))
                    .findFirst()
                    .ifPresent(survivor -> inherited.add(new InheritedSecret(
                            SecretTransfer.Kind.INCLUDE, path, survivor.server().location(), "")));
        }
        return inherited;
    }

    private List<Survivor> findNeighbours(CompiledServer standby) {
        return survivors.stream()
                .filter(survivor -> survivor.server().host().equals(standby.host()))
                .toList();
    }

    /** Returns whether a standby gets a secret of this machine. Derived URLs follow their password. */
    boolean admit(CompiledServer standby, SecretTransfer transfer, ServerInspection installed) {
        Optional<String> password = new DerivedUrls(hosts, standby).findPasswordVariable(transfer.name());
        if (password.isPresent()) {
            return hosts.secrets()
                    .findVariable(password.get())
                    .filter(secret -> differFrom(transfer.kind(), password.get(), secret.digest()))
                    .isEmpty();
        }
        return !differFrom(transfer.kind(), transfer.name(), transfer.secret().digest())
                && (!transfer.replaces()
                        || installed
                                .findDigest(transfer.kind(), transfer.name())
                                .filter(digest -> differFrom(transfer.kind(), transfer.name(), digest))
                                .isPresent());
    }

    /** Returns whether the survivors have a variable or password file, and none has it with this digest. */
    boolean differFrom(SecretTransfer.Kind kind, String name, String digest) {
        if (kind != SecretTransfer.Kind.VARIABLE && !isPasswordFile(name)) {
            return false; // Other files may be specific to a host.
        }
        List<String> digests = survivors.stream()
                .flatMap(survivor -> survivor.installed().findDigest(kind, name).stream())
                .toList();
        return !digests.isEmpty() && !digests.contains(digest);
    }

    private boolean isPasswordFile(String path) {
        return hosts.cluster().access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .anyMatch(user -> user.password() instanceof Password.IncludedFile file
                        && HostLayout.resolve("/", file.path()).equals("/" + path));
    }
}
