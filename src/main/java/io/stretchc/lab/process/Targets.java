package io.stretchc.lab.process;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The servers of a lab that the user means by names of servers, sites or clusters, separated by commas or given as
 * separate arguments.
 */
public record Targets(LabState state) {
    /** Returns all configurations with these names, including reserves: a loss takes all of them down. */
    public List<LocalServer> everything(List<String> names) throws LocalServerException {
        return named(names, true);
    }

    /** Returns the servers with these names, without reserves. */
    public List<LocalServer> servers(List<String> names) throws LocalServerException {
        return named(names, false);
    }

    /** Returns the reserve of a role and name. */
    public LocalServer reserve(Role role, String name) throws LocalServerException {
        List<LocalServer> all = filter(s -> s.role() == role);
        List<ServerName> names = all.stream().map(LocalServer::name).toList();
        return all.stream()
                .filter(s -> s.name().text().equals(name))
                .findFirst()
                .orElseThrow(() -> LocalServerException.invalid(Messages.text(
                        "The topology has no %s `%s`; it %s.",
                        role.title(), name, all.isEmpty() ? "declares none" : "has " + Messages.all(names))));
    }

    private List<LocalServer> filter(Predicate<LocalServer> predicate) {
        return state.servers().stream().filter(predicate).toList();
    }

    private List<LocalServer> named(List<String> names, boolean reserves) throws LocalServerException {
        var found = new LinkedHashSet<LocalServer>();
        List<String> all = Stream.of(String.join(",", names).split(",", -1))
                .map(String::strip)
                .filter(n -> !n.isEmpty())
                .toList();
        if (all.isEmpty()) {
            throw LocalServerException.invalid("No server or site was given.");
        }
        for (String name : all) {
            List<LocalServer> byName = filter(s -> s.name().text().equals(name));
            List<LocalServer> bySite =
                    filter(s -> s.site() != null && s.site().text().equals(name));
            List<LocalServer> byCluster = filter(s -> s.cluster().equals(name));
            if (byName.isEmpty() && bySite.isEmpty() && byCluster.isEmpty()) {
                throw unknownName(name);
            }
            if (!byName.isEmpty() && !bySite.isEmpty()) {
                throw LocalServerException.invalid(
                        "`" + name + "` is both a server and a site. Name the servers instead.");
            }
            List<LocalServer> meant = !byName.isEmpty() ? byName : !bySite.isEmpty() ? bySite : byCluster;
            boolean only = !byName.isEmpty() && byName.stream().noneMatch(s -> s.role() == Role.SERVER);
            meant.stream()
                    .filter(s -> reserves || only || s.role() == Role.SERVER)
                    .forEach(found::add);
        }
        return new ArrayList<>(found);
    }

    private LocalServerException unknownName(String name) {
        var known = new TreeSet<String>();
        state.servers().forEach(s -> known.addAll(List.of(s.place(), s.name().text())));
        return LocalServerException.invalid(
                Messages.text("The lab `%s` has no server or site `%s`; it has %s.", state.name(), name, known));
    }
}
