package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Resolves names on a command line to the servers of a lab. A name is that of a server, a site or a cluster, and one
 * argument may hold several, separated by commas.
 */
public record ServerSelector(LabState state) {
    /** Selects servers together with their standbys, as the loss of a site takes down both. */
    public List<LocalServer> serversAndStandbys(List<String> names) throws LocalServerException {
        var selected = new LinkedHashSet<LocalServer>();
        for (String name : split(names)) {
            selected.addAll(resolve(name));
        }
        return List.copyOf(selected);
    }

    /** Selects servers. A standby is selected only by a name that no server has. */
    public List<LocalServer> servers(List<String> names) throws LocalServerException {
        var selected = new LinkedHashSet<LocalServer>();
        for (String name : split(names)) {
            List<LocalServer> matches = resolve(name);
            boolean namesStandbys = matches.stream()
                    .allMatch(server ->
                            server.role() != Role.SERVER && server.name().text().equals(name));
            matches.stream()
                    .filter(server -> namesStandbys || server.role() == Role.SERVER)
                    .forEach(selected::add);
        }
        return List.copyOf(selected);
    }

    /** Returns the standby with the given role and name. */
    public LocalServer standby(Role role, String name) throws LocalServerException {
        List<LocalServer> all = filter(s -> s.role() == role);
        List<ServerName> names = all.stream().map(LocalServer::name).toList();
        return all.stream()
                .filter(s -> s.name().text().equals(name))
                .findFirst()
                .orElseThrow(() -> LocalServerException.invalid(Messages.format(
                        "the topology has no %s `%s`\n\nDeclared %ss: %s.", role.title(), name, role.title(), names)));
    }

    private List<LocalServer> filter(Predicate<LocalServer> predicate) {
        return state.servers().stream().filter(predicate).toList();
    }

    private static List<String> split(List<String> arguments) throws LocalServerException {
        List<String> names = Stream.of(String.join(",", arguments).split(",", -1))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
        if (names.isEmpty()) {
            throw LocalServerException.invalid("missing server or site");
        }
        return names;
    }

    /** Returns the servers and standbys that a name denotes. A server or a site takes precedence over a cluster. */
    private List<LocalServer> resolve(String name) throws LocalServerException {
        List<LocalServer> byName = filter(server -> server.name().text().equals(name));
        List<LocalServer> bySite =
                filter(server -> server.site() != null && server.site().text().equals(name));
        if (!byName.isEmpty() && !bySite.isEmpty()) {
            throw LocalServerException.invalid(
                    Messages.quote(name) + " is both a server and a site\n\nList the servers by name instead.");
        }
        List<LocalServer> byCluster = filter(server -> server.reportedCluster().equals(name));
        List<LocalServer> bySuperCluster = filter(server -> server.cluster().equals(name));
        return Stream.of(byName, bySite, byCluster, bySuperCluster)
                .filter(matches -> !matches.isEmpty())
                .findFirst()
                .orElseThrow(() -> unknownName(name));
    }

    private LocalServerException unknownName(String name) {
        var known = new TreeSet<String>();
        state.servers().forEach(s -> known.addAll(List.of(s.location(), s.name().text())));
        state.servers().stream()
                .flatMap(s -> Stream.ofNullable(s.memberCluster()))
                .forEach(known::add);
        return LocalServerException.invalid(
                Messages.format("lab `%s` has no server or site `%s`\n\nValid names: %s.", state.name(), name, known));
    }
}
