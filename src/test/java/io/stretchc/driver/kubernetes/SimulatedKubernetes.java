package io.stretchc.driver.kubernetes;

import static io.stretchc.driver.SimulatedServers.FATAL_LIMIT;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.driver.CallFaults;
import io.stretchc.driver.SimulatedServers;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessResult.Ending;
import io.stretchc.recovery.run.Clock;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The API and the kubelets of the manual's examples, behind a {@code kubectl} that can fail at a chosen call. */
final class SimulatedKubernetes implements KubectlProcess, Clock {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A pod, with the limit that its server has started with; 0 while it waits for a file. */
    private record Container(int uid, int limit) {}

    private final Map<String, ObjectNode> objects = new HashMap<>();
    private final Map<String, Container> containers = new HashMap<>();
    private final Map<String, String> secretsByRelease = new HashMap<>();
    private final Set<String> unreachableSites = new HashSet<>();
    private final Set<String> readOnlySites = new HashSet<>();
    private final Set<String> podsWithOutdatedFiles = new HashSet<>();
    private final Set<String> podsWithoutPermit = new HashSet<>();
    private final Set<String> podsWithData = new HashSet<>();
    private final Set<String> isolatedPods = new HashSet<>();
    private final Set<String> podsStoppedAtOnce = new HashSet<>();
    private final Thread testThread = Thread.currentThread();
    private int version;
    private long nanos;

    /** Only for the calls of the test's thread. Inspections in the background would change their count from run to run. */
    final CallFaults faults = new CallFaults(1);

    /** Runs whenever somebody waits. */
    Runnable onPause = () -> {};

    SimulatedKubernetes() {
        for (String site : List.of("east", "west")) {
            install(site, "prod-" + site + "-servers");
        }
    }

    /** Creates or replaces the three pods of a release, which read their files from a Secret. */
    synchronized void install(String release, String secret) {
        secretsByRelease.put(release, secret);
        IntStream.range(0, 3).forEach(number -> containers.put(release + "-" + number, new Container(++version, 0)));
    }

    /** Creates the StatefulSet of a release, with the values of the driver. */
    synchronized void addStatefulSet(String release, PodLayout layout) {
        ObjectNode set = JSON.createObjectNode().put("kind", "StatefulSet");
        set.putObject("metadata").put("name", release);
        set.withObject("/spec/updateStrategy").put("type", "OnDelete");
        ObjectNode container = JSON.valueToTree(layout.containerFields());
        container
                .put("name", PodLayout.CONTAINER)
                .set("volumeMounts", JSON.valueToTree(List.of(PodLayout.volumeMount())));
        ObjectNode spec = set.withObject("/spec/template/spec");
        spec.putArray("containers").add(container);
        spec.set("volumes", JSON.valueToTree(List.of(layout.volume())));
        objects.put("statefulset/" + release, set);
    }

    /** Returns the id of each pod, which changes with each restart. */
    synchronized Map<String, Integer> podIds() {
        return containers.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, pod -> pod.getValue().uid()));
    }

    synchronized void cutOff(String site) {
        unreachableSites.add(site);
    }

    /** Lets the API of a site answer, but reject every change. */
    synchronized void makeReadOnly(String site) {
        readOnlySites.add(site);
    }

    /** Keeps the kubelet from updating the files of a pod, so that a script which waits for them does not end. */
    synchronized void freezeFiles(String pod) {
        podsWithOutdatedFiles.add(pod);
    }

    synchronized int runningLimit(String pod) {
        return container(pod).limit();
    }

    /** Returns the limit in the file of a pod; 0 if it has none. */
    synchronized int installedLimit(String pod) {
        return SimulatedServers.limitIn(
                secretOf(pod.substring(0, pod.lastIndexOf('-'))).getOrDefault(pod + ".conf", ""));
    }

    synchronized Map<String, String> secretOf(String release) {
        JsonNode secret = objects.get("secret/" + secretsByRelease.get(release));
        return secret == null ? Map.of() : ServersSecret.decode(secret);
    }

    /** Ends one server, or those of a site. Their pods wait until a script gives them a permit, as their boot checks make them. */
    synchronized void crash(String podOrSite) {
        containers.replaceAll(
                (pod, container) -> pod.startsWith(podOrSite) ? new Container(container.uid(), 0) : container);
        containers.keySet().stream().filter(pod -> pod.startsWith(podOrSite)).forEach(podsWithoutPermit::add);
    }

    synchronized void storeData(String pod) {
        podsWithData.add(pod);
    }

    /** Keeps a pod from connecting to others. */
    synchronized void isolate(String pod) {
        isolatedPods.add(pod);
    }

    synchronized void removePod(String pod) {
        containers.remove(pod);
    }

    synchronized void reconnect(String site) {
        unreachableSites.remove(site);
    }

    void setVariable(String name, String value) {
        setVariables("prod-variables", Map.of(name, value));
    }

    synchronized void setVariables(String secretName, Map<String, String> variables) {
        ObjectNode secret = JSON.createObjectNode().put("kind", "Secret");
        secret.putObject("metadata").put("name", secretName);
        ObjectNode data = secret.putObject("data");
        variables.forEach((name, value) ->
                data.put(name, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        objects.put("secret/" + secretName, secret);
    }

    /** Returns the pods whose servers were told to stop without lame duck mode. */
    synchronized Set<String> podsStoppedAtOnce() {
        return Set.copyOf(podsStoppedAtOnce);
    }

    synchronized void delete(String object) {
        objects.remove(object);
    }

    @Override
    public synchronized ProcessResult run(List<String> command, String input, Duration timeout) {
        if (unreachableSites.stream().anyMatch(site -> command.contains("--context=" + site))) {
            return failure("connection refused");
        }
        List<String> words =
                command.stream().skip(1).filter(word -> !word.startsWith("--")).toList();
        if (readOnlySites.stream().anyMatch(site -> command.contains("--context=" + site))
                && !Set.of("get", "exec").contains(words.get(0))) {
            return failure("etcdserver: mvcc: database space exceeded");
        }
        Supplier<ProcessResult> call = words.get(0).equals("get") && !command.contains("--ignore-not-found")
                ? () -> getOrReportMissing(words.subList(1, words.size()))
                : () -> execute(words, input);
        return Thread.currentThread().equals(testThread) ? faults.call(call) : call.get();
    }

    private ProcessResult getOrReportMissing(List<String> names) {
        String errors = names.stream()
                .filter(name -> get(List.of(name)).out().isEmpty())
                .map(name -> "Error from server (NotFound): " + name + " not found\n")
                .collect(Collectors.joining());
        return errors.isEmpty() ? get(names) : failure(errors);
    }

    private ProcessResult execute(List<String> words, String input) {
        List<String> names = words.subList(1, words.size());
        return switch (words.get(0)) {
            case "get" -> get(names);
            case "create", "replace" -> save((ObjectNode) JsonText.parseOrMissing(input));
            case "delete" -> delete(names);
            case "exec" -> runScript(names.get(0), input);
            case "annotate", "logs" -> success("");
            default -> throw new AssertionError(words);
        };
    }

    private ProcessResult get(List<String> names) {
        ObjectNode list = JSON.createObjectNode();
        ArrayNode items = list.putArray("items");
        for (String name : names) {
            String pod = name.replaceFirst("^pod/", "");
            if (containers.containsKey(pod)) {
                items.add(describePod(pod));
            } else if (objects.containsKey(name)) {
                items.add(objects.get(name));
            }
        }
        return success(items.isEmpty() ? "" : list.toString());
    }

    private JsonNode describePod(String name) {
        Container container = container(name);
        ObjectNode pod = JSON.createObjectNode().put("kind", "Pod");
        pod.putObject("metadata").put("name", name).put("uid", container.uid());
        ObjectNode spec = JSON.valueToTree(new PodLayout("PROD", "east").containerFields());
        pod.putObject("spec").putArray("containers").add(spec.put("name", PodLayout.CONTAINER));
        pod.putObject("status")
                .putArray("containerStatuses")
                .addObject()
                .put("name", PodLayout.CONTAINER)
                .putObject("state")
                .putObject(container.limit() == FATAL_LIMIT ? "terminated" : "running");
        return pod;
    }

    private ProcessResult save(ObjectNode object) {
        String name = object.path("kind").asText().toLowerCase(Locale.ROOT) + "/"
                + object.at("/metadata/name").asText();
        JsonNode stored = objects.getOrDefault(name, JSON.createObjectNode());
        if (!stored.at("/metadata/resourceVersion").equals(object.at("/metadata/resourceVersion"))) {
            return failure("conflict");
        }
        object.withObjectProperty("metadata").put("resourceVersion", String.valueOf(++version));
        objects.put(name, object);
        containers.replaceAll((pod, container) -> container.limit() == 0 && !podsWithoutPermit.contains(pod)
                ? new Container(container.uid(), installedLimit(pod))
                : container);
        return success("");
    }

    private ProcessResult delete(List<String> names) {
        for (String name : names) {
            objects.remove(name);
            containers.computeIfPresent(
                    name.replaceFirst("^pod/", ""), (pod, old) -> new Container(++version, installedLimit(pod)));
        }
        return success("");
    }

    private ProcessResult runScript(String pod, String script) {
        int limit = container(pod).limit();
        if (limit == FATAL_LIMIT) {
            return failure("container not found");
        }
        if (podsWithOutdatedFiles.contains(pod) && script.contains("until ")) {
            return new ProcessResult(Ending.TIMED_OUT, 1, PodShell.OUTPUT_MARKER, "");
        }
        if (script.contains("touch " + BootChecks.PERMIT) && podsWithoutPermit.remove(pod)) {
            containers.put(pod, new Container(container(pod).uid(), installedLimit(pod)));
        }
        if (script.contains(PodLayout.PLANNED_STOP_FILE)) {
            podsStoppedAtOnce.add(pod);
        }
        if (script.contains("command -v nc")
                || (script.contains("probe ") && !isolatedPods.contains(pod))
                || (script.contains("ls -A jetstream") && podsWithData.contains(pod))) {
            return success(PodShell.OUTPUT_MARKER + "found\n");
        }
        boolean listsRunningServer = limit != 0 && script.contains("/comm");
        return success(PodShell.OUTPUT_MARKER + (listsRunningServer ? "nats-server\n" : ""));
    }

    private Container container(String pod) {
        return Objects.requireNonNull(containers.get(pod), pod);
    }

    private static ProcessResult success(String output) {
        return new ProcessResult(Ending.EXITED, 0, output, "");
    }

    private static ProcessResult failure(String error) {
        return new ProcessResult(Ending.EXITED, 1, "", "error: " + error);
    }

    @Override
    public synchronized Instant now() {
        return Instant.EPOCH.plusNanos(nanos);
    }

    @Override
    public synchronized long nanos() {
        return nanos;
    }

    @Override
    public void pause(Duration duration) {
        synchronized (this) {
            nanos += duration.toNanos();
        }
        onPause.run();
    }
}
