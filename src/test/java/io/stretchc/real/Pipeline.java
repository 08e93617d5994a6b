package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.real.GitRepository.Push;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/** Runs the jobs of a shipped pipeline definition, each with a fresh clone and home directory. They share {@code ~/.ssh}. */
abstract class Pipeline {
    static final String TOPOLOGY = "topologies/prod.yaml";

    final GitRepository repository;

    /** The secrets that the project has configured. */
    final Map<String, String> secrets = new ConcurrentHashMap<>();

    /** The variables that the runners have of their own. */
    final Map<String, String> runnerVariables = new ConcurrentHashMap<>();

    private volatile @Nullable LoopbackHosts copiedHosts;

    /** The address of the API that takes comments. */
    String apiUrl = "";

    private final Path home;

    /** What starts a pipeline. */
    enum Trigger {
        PULL_REQUEST,
        PUSH,
        MANUAL,
        SCHEDULE
    }

    /**
     * One run of the pipeline, with what its jobs pass on to each other.
     *
     * @param inputs the values that an operator enters: {@code lost}, {@code reason}, {@code base} and {@code options}
     * @param artifacts the content of the files that jobs have kept, by path
     */
    record Run(
            Trigger trigger,
            Push push,
            Map<String, String> inputs,
            Map<String, String> outputs,
            Map<String, String> artifacts) {
        Run(Trigger trigger, Push push, Map<String, String> inputs) {
            this(trigger, push, new HashMap<>(inputs), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
        }
    }

    Pipeline(Path home, GitRepository repository) {
        this.home = home;
        this.repository = repository;
    }

    /** Runs the job {@code review}, {@code plan}, {@code apply}, {@code drift} or {@code drill}. */
    abstract JobShell.Result job(String name, Run run) throws Exception;

    /** Gives every job a fresh copy of the files of these hosts. */
    void copyBeforeJobs(LoopbackHosts hosts) {
        copiedHosts = hosts;
    }

    /** Creates a fresh machine. It shares the cache of nats-server binaries, since it cannot download them. */
    JobShell newMachine() throws IOException {
        var machine = new JobShell(Files.createTempDirectory(home, "runner"));
        String cache = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache");
        machine.export(Map.of("XDG_CACHE_HOME", cache));
        machine.export(runnerVariables);
        if (copiedHosts != null) {
            Path copies = machine.home().resolve("hosts");
            copiedHosts.copyTo(copies);
            machine.export(Map.of("STRETCHC_HOST_FILES", copies.toString()));
        }
        Files.createSymbolicLink(machine.home().resolve(".ssh"), Files.createDirectories(sshDirectory()));
        return machine;
    }

    /** Returns the directory that a runner keeps from job to job. */
    Path sshDirectory() {
        return home.resolve("runner-ssh");
    }

    /** Fetches the commit of a run; a depth of 0 fetches its whole history. */
    void checkOut(JobShell machine, Run run, int depth) throws Exception {
        machine.require(
                "git init -q . && git remote add origin '%s' && git fetch -q %s origin %s && git checkout -q FETCH_HEAD"
                        .formatted(
                                repository.url(),
                                depth == 0 ? "" : "--depth " + depth,
                                run.push().after()));
    }

    static void keepArtifact(JobShell machine, Run run, String path) throws IOException {
        Path file = machine.workspace().resolve(path);
        if (Files.isRegularFile(file)) {
            run.artifacts().put(path, Files.readString(file));
        }
    }

    static void restorePlan(JobShell machine, Run run) throws IOException {
        Files.writeString(
                machine.workspace().resolve("plan.yaml"), run.artifacts().get("plan.yaml"));
    }

    /** Reads a file of lines such as {@code name=value}; empty if it does not exist. */
    static Map<String, String> readVariables(Path file) throws IOException {
        var variables = new TreeMap<String, String>();
        if (Files.exists(file)) {
            Files.readAllLines(file).stream()
                    .map(line -> line.split("=", 2))
                    .forEach(pair -> variables.put(pair[0], pair[1]));
        }
        return variables;
    }

    /** Reads the keys of all documents of a file. */
    static JsonNode readYaml(String file) throws IOException {
        ObjectNode keys = JsonNodeFactory.instance.objectNode();
        for (Object document : new Yaml().loadAll(Files.readString(Path.of(file)))) {
            keys.setAll(new ObjectMapper().<ObjectNode>valueToTree(document));
        }
        return keys;
    }
}
