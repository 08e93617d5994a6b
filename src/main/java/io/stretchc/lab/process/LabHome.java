package io.stretchc.lab.process;

import io.stretchc.driver.process.LocalServerException;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.system.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The directory of this user's labs: {@code STRETCHC_STATE/lab}, otherwise {@code XDG_STATE_HOME/stretchc/lab},
 * otherwise {@code ~/.local/state/stretchc/lab}, with one directory per lab.
 */
public record LabHome(Path labs) {
    /** Finds the directory from the environment, and fails if none of the variables is set. */
    public static LabHome of(Map<String, String> environment) throws LocalServerException {
        return Directories.findState(environment)
                .map(d -> new LabHome(d.resolve("lab")))
                .orElseThrow(() -> LocalServerException.invalid(
                        "cannot determine the directory for labs\n\nSet STRETCHC_STATE or HOME."));
    }

    Path directory(LabName name) {
        return labs.resolve(name.text());
    }

    StateFile stateFile(LabName name) {
        return new StateFile(directory(name).resolve("lab.json"));
    }

    /** Returns the copy of the topology that the servers of a cluster run. Mirrored clusters change one at a time. */
    public Path topologyCopy(LabName name, LabState.Cluster cluster) {
        SiteName site = cluster.mirroredSite();
        return directory(name).resolve(site == null ? "topology.yaml" : "topology-" + site + ".yaml");
    }

    /** Returns the directory with the topologies that only some servers of a cluster may run. */
    public Path begunTopologies(LabName name, LabState.Cluster cluster) {
        Path copy = topologyCopy(name, cluster);
        return copy.resolveSibling(copy.getFileName() + ".begun");
    }

    /** Returns the file that lists the streams which some servers of a cluster may hide. It goes with the begun topologies. */
    public Path hiddenStreams(LabName name, LabState.Cluster cluster) {
        return begunTopologies(name, cluster).resolve("hidden-streams");
    }

    /** Returns an empty directory for the plan that deploys mirrored clusters, and for its journals. */
    public Path createDeploymentDirectory(LabName name) throws LocalServerException {
        Path deployment = directory(name).resolve("deployment");
        delete(deployment);
        try {
            return Files.createDirectory(deployment);
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot create " + deployment + "\n\nCheck the free disk space.");
        }
    }

    /** Returns the creds file for an account of a lab with tenants. */
    public Path credsFile(LabName name, LabOperator.Account account) {
        return directory(name).resolve(account.credsFile());
    }

    public Optional<LabState> find(LabName name) throws LocalServerException {
        return stateFile(name).read();
    }

    /** Returns all labs whose state can be read, by name. A damaged lab does not hide the others. */
    public List<LabState> all() throws LocalServerException {
        return readAll(new ArrayList<>());
    }

    /** Returns the problems of labs whose state cannot be read or is missing, one message each. */
    public List<String> findProblems() throws LocalServerException {
        var problems = new ArrayList<String>();
        readAll(problems);
        return problems;
    }

    private List<LabState> readAll(List<String> problems) throws LocalServerException {
        var all = new ArrayList<LabState>();
        for (LabName name : names()) {
            try {
                Optional<LabState> state = find(name);
                if (state.isPresent()) {
                    all.add(state.get());
                } else {
                    problems.add("lab `" + name + "` has no state file. Remove it with `stretchc lab down --lab " + name
                            + "`.");
                }
            } catch (LocalServerException e) {
                problems.add(e.getMessage());
            }
        }
        return all;
    }

    /**
     * Removes a lab whose state cannot be read: kills its processes, and deletes its network and its directory.
     *
     * @return the number of processes that were killed
     */
    public int forceRemove(LabName name) throws LocalServerException {
        int ended = Processes.killBelow(directory(name));
        Optional<Namespaces> network = Namespaces.findOwnedBy(directory(name));
        if (network.isPresent()) {
            network.get().down();
        }
        delete(name);
        return ended;
    }

    /** Returns whether a lab of this name exists, readable or not. */
    public boolean exists(LabName name) {
        return Files.isDirectory(directory(name));
    }

    private List<LabName> names() throws LocalServerException {
        if (!Files.isDirectory(labs)) {
            return List.of();
        }
        try (Stream<Path> list = Files.list(labs)) {
            return list.filter(Files::isDirectory)
                    .map(p -> LabName.parse(p.getFileName().toString()))
                    .flatMap(Optional::stream)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot read the lab directory " + labs);
        }
    }

    /** Creates the directory of a lab, accessible only to its owner. */
    void create(LabName name) throws LocalServerException {
        try {
            Path directory = directory(name);
            Files.createDirectories(directory.getParent());
            if (!Files.isDirectory(directory)) {
                Files.createDirectory(directory, OwnerOnly.directory());
            }
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot create the lab's directory in " + labs
                    + "\n\nCheck its permissions, or set STRETCHC_STATE to another directory.");
        }
    }

    /** Deletes all files of a lab. */
    void delete(LabName name) throws LocalServerException {
        delete(directory(name));
    }

    /** Deletes a directory with its content. A missing directory is not an error. */
    static void delete(Path directory) throws LocalServerException {
        try {
            AtomicFile.delete(directory);
        } catch (IOException | UncheckedIOException e) {
            throw LocalServerException.unreachable(
                    "cannot delete " + directory + "\n\nCheck the owner and permissions of the remaining files.");
        }
    }

    /**
     * Keeps other commands from changing a lab until the result is closed.
     *
     * @throws LocalServerException if another command holds the lock
     */
    Closeable lock(LabName name) throws LocalServerException {
        create(name);
        try {
            return OwnerOnly.tryLock(labs.resolve(name.text() + ".lock"))
                    .orElseThrow(() -> LocalServerException.refused("lab `" + name
                            + "` is locked by another command\n\nTry again when that command has finished."));
        } catch (IOException e) {
            throw LocalServerException.unreachable("cannot lock the lab\n\nCheck the permissions of " + labs + ".");
        }
    }
}
