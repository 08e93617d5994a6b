package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The labs of this machine: chooses one of them, and knows how to log in to it. */
public record Labs(LabHome home) {
    public static Labs of(Map<String, String> environment) throws LocalServerException {
        return new Labs(LabHome.of(environment));
    }

    /**
     * Finds a lab by its name; without a name the one that runs, or else the only one.
     *
     * @throws LabFault when there is none, or when the choice is not clear
     */
    public LabState select(@Nullable String name) throws LocalServerException {
        if (name != null) {
            LabName parsed = LabName.parse(name)
                    .orElseThrow(() -> LocalServerException.invalid(Messages.of(name) + " is not the name of a lab."));
            return home.find(parsed)
                    .orElseThrow(() -> LocalServerException.invalid("There is no lab " + Messages.of(name)
                            + " on this machine; `stretchc lab status` lists all" + " labs."));
        }
        return one(home.all());
    }

    public static LabState one(List<LabState> labs) throws LocalServerException {
        List<LabState> running =
                labs.stream().filter(l -> !Processes.of(l.servers()).isEmpty()).toList();
        List<LabState> meant = running.isEmpty() ? labs : running;
        if (meant.isEmpty()) {
            throw LocalServerException.invalid(
                    "There is no lab on this machine; `stretchc lab up topologies/stretch.yaml` starts one.");
        }
        if (meant.size() > 1) {
            throw LocalServerException.invalid("There are several labs, "
                    + Messages.all(meant.stream().map(LabState::name).toList()) + "; choose one with `--lab`.");
        }
        return meant.get(0);
    }

    /**
     * The lab of a topology, if there is one; several are a fault. A lab that is running may have servers of other names, as
     * after `plan restore`; it then counts if there is none with the names of the topology.
     */
    public Optional<LabState> of(ResolvedTopology topology) throws LocalServerException {
        ClusterModel backbone = topology.backbone();
        var names = new TreeSet<String>();
        backbone.servers().forEach(s -> names.add(s.name().text()));
        List<LabState> cluster = home.all().stream()
                .filter(l -> l.backbone().name().equals(backbone.name()))
                .toList();
        List<LabState> same =
                cluster.stream().filter(l -> names.equals(members(l))).toList();
        List<LabState> meant = !same.isEmpty()
                ? same
                : cluster.stream()
                        .filter(l -> !Processes.of(l.servers()).isEmpty())
                        .toList();
        return meant.isEmpty() ? Optional.empty() : Optional.of(one(meant));
    }

    private static Set<String> members(LabState lab) {
        var names = new TreeSet<String>();
        Lab.members(lab).stream()
                .filter(s -> s.cluster().equals(lab.backbone().name()))
                .forEach(s -> names.add(s.name().text()));
        return names;
    }

    /** Logins to a cluster of a lab, by way of all its servers and the reserves that run. */
    public static Logins logins(LabState lab, LabState.Cluster cluster) {
        var running = Processes.of(lab.servers()).keySet();
        List<String> urls = lab.servers().stream()
                .filter(s -> s.cluster().equals(cluster.name()))
                .filter(s -> s.role() == Role.SERVER || running.contains(s))
                .map(LocalServer::url)
                .toList();
        var accounts = new TreeMap<String, Login>();
        for (String account : cluster.accounts()) {
            accounts.put(account, new Login(urls, cluster.userIn(account), lab.password()));
        }
        return new Logins(
                new Login(urls, cluster.userIn(cluster.system()), lab.password()),
                accounts,
                "the lab " + Messages.of(lab.name()));
    }

    /** The lab that a command is about: the one that is named, or the one that runs its topology. */
    public static Optional<LabState> find(
            Map<String, String> environment, @Nullable ResolvedTopology topology, @Nullable String name)
            throws CredentialsException {
        try {
            if (name != null) {
                return Optional.of(of(environment).select(name));
            }
            boolean noPlace = Stream.of("STRETCHC_STATE", "XDG_STATE_HOME", "HOME")
                    .allMatch(v -> environment.getOrDefault(v, "").isEmpty());
            return topology == null || noPlace
                    ? Optional.empty()
                    : of(environment).of(topology);
        } catch (LocalServerException e) {
            throw new CredentialsException(e.getMessage());
        }
    }
}
