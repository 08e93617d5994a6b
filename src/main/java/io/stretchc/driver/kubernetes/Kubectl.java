package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.KubernetesSettings.Target;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Runs {@code kubectl} for one namespace. It brings the contexts and login plug-ins of the operator. Timeouts apply to
 * the process, because {@code --request-timeout} keeps kubectl from using the service account of a pod.
 */
record Kubectl(KubectlProcess process, Target target) {
    /** A failover waits this long for the API of a lost site. */
    static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

    private static final String FIELD_MANAGER = "stretchc";
    private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

    /** How kubectl prints the reason of a Kubernetes status. It has the same exit code for every reason. */
    private static final String NOT_FOUND = "(NotFound): ";

    /** Runs a command. Secrets belong in the input, since other processes can read the arguments. */
    ProcessResult attempt(List<String> arguments, String input, Duration timeout) {
        return process.run(target.kubectl(arguments), input, timeout);
    }

    /** Runs a command that must succeed, and returns its output. */
    @CanIgnoreReturnValue
    String run(List<String> arguments, String input, Duration timeout) throws HostException {
        ProcessResult result = attempt(arguments, input, timeout);
        if (!result.isSuccess()) {
            throw failure(arguments.get(0), result);
        }
        return result.out();
    }

    HostException failure(String verb, ProcessResult result) {
        return new HostException(
                result.ending() == ProcessResult.Ending.NOT_STARTED
                        ? "Cannot run `kubectl` on this machine. Install it, and put it on the PATH."
                        : describe(verb) + " failed: " + result.failureReason() + ".");
    }

    /** Reads objects by {@code KIND/NAME}, and leaves out those that do not exist. */
    List<JsonNode> get(Collection<String> objects) throws HostException {
        var arguments = new ArrayList<>(List.of("get", "--output=json"));
        arguments.addAll(objects);
        var tolerant = new ArrayList<>(arguments);
        tolerant.add(1, "--ignore-not-found");
        String output = run(tolerant, "", READ_TIMEOUT);
        return output.isBlank() ? confirmAbsence(arguments, objects.size()) : parseObjects(output);
    }

    /**
     * kubectl prints nothing if none of the objects exists, but so does a wrapper that loses the output. Without {@code
     * --ignore-not-found}, it prints the status of the API for each missing object.
     *
     * @return no object, unless the second request finds them all
     */
    private List<JsonNode> confirmAbsence(List<String> arguments, int objectCount) throws HostException {
        ProcessResult result = attempt(arguments, "", READ_TIMEOUT);
        if (result.isSuccess()) {
            return parseObjects(result.out());
        }
        long missing = (result.err() + "\n" + result.out())
                .lines()
                .filter(line -> line.contains(NOT_FOUND))
                .count();
        if (missing < objectCount) {
            throw missing == 0 ? failure("get", result) : missingOutput("get");
        }
        return List.of();
    }

    /** Reads the objects of some kinds, separated by commas, in all namespaces. */
    List<JsonNode> listEverywhere(String kinds) throws HostException {
        return parseObjects(run(List.of("get", kinds, "--all-namespaces", "--output=json"), "", READ_TIMEOUT));
    }

    /**
     * Lists the kinds of resources of one API group; none if it is not installed. {@code api-resources} would fail while any
     * other group, such as that of the metrics, is unavailable.
     */
    List<String> listResourceKinds(String group) throws HostException {
        JsonNode groups = getRaw("/apis").path("groups");
        if (groups.isEmpty()) {
            throw new HostException(
                    describe("get", "--raw", "/apis") + " listed no API group. Check its wrappers and plug-ins.");
        }
        var kinds = new TreeSet<String>();
        for (JsonNode found : groups) {
            if (found.path("name").asText().equals(group)) {
                for (JsonNode version : found.path("versions")) {
                    getRaw("/apis/" + version.path("groupVersion").asText())
                            .path("resources")
                            .forEach(resource -> kinds.add(resource.path("name").asText()));
                }
            }
        }
        return List.copyOf(kinds);
    }

    private JsonNode getRaw(String path) throws HostException {
        return parseObjects(run(List.of("get", "--raw", path), "", READ_TIMEOUT))
                .get(0);
    }

    private List<JsonNode> parseObjects(String output) throws HostException {
        if (output.isBlank()) {
            throw missingOutput("get");
        }
        JsonNode result = JsonText.parseOrMissing(output);
        if (!result.isObject()) {
            throw new HostException(
                    describe("get") + " printed something other than JSON. Check its wrappers and plug-ins.");
        }
        return result.has("items") ? result.path("items").valueStream().toList() : List.of(result);
    }

    private HostException missingOutput(String verb) {
        return new HostException(describe(verb) + " succeeded, but printed nothing. Check its wrappers and plug-ins.");
    }

    Optional<JsonNode> find(String object) throws HostException {
        return get(List.of(object)).stream().findFirst();
    }

    /** Returns when something else than stretchc last wrote the data of a Secret; empty if nothing has. */
    Optional<Instant> findForeignWrite(String secret) throws HostException {
        String output =
                run(List.of("get", "--output=json", "--show-managed-fields", "secret/" + secret), "", READ_TIMEOUT);
        return parseObjects(output).stream()
                .flatMap(object -> object.at("/metadata/managedFields").valueStream())
                .filter(entry -> !entry.path("manager").asText().equals(FIELD_MANAGER)
                        && entry.path("fieldsV1").has("f:data")
                        && entry.hasNonNull("time"))
                .map(entry -> Instant.parse(entry.path("time").asText()))
                .max(Comparator.naturalOrder());
    }

    /** Creates an object without a resource version, or replaces exactly the version that it has. */
    ProcessResult save(JsonNode object) {
        String verb = object.path("metadata").has("resourceVersion") ? "replace" : "create";
        return attempt(
                List.of(verb, "--field-manager=" + FIELD_MANAGER, "--validate=false", "--filename=-"),
                JsonText.toLine(object),
                WRITE_TIMEOUT);
    }

    /** Creates or updates objects that stretchc owns. */
    void apply(JsonNode objects) throws HostException {
        run(
                List.of(
                        "apply",
                        "--server-side",
                        "--field-manager=" + FIELD_MANAGER,
                        "--validate=false",
                        "--filename=-"),
                JsonText.toLine(objects),
                WRITE_TIMEOUT);
    }

    /** Asks Kubernetes to delete objects, without waiting until they are gone. */
    void delete(String... objects) throws HostException {
        var arguments = new ArrayList<>(List.of("delete", "--ignore-not-found", "--wait=false"));
        arguments.addAll(List.of(objects));
        run(arguments, "", WRITE_TIMEOUT);
    }

    void annotate(List<String> objects, String annotation) throws HostException {
        var arguments = new ArrayList<>(List.of("annotate", "--overwrite"));
        arguments.addAll(objects);
        arguments.add(annotation);
        run(arguments, "", WRITE_TIMEOUT);
    }

    /** Returns a command for the operator in backticks. It is never abbreviated, as a value in a message would be. */
    String describe(String... arguments) {
        String command = ShellWord.joinQuoted(target.kubectl(List.of(arguments)).toArray(String[]::new));
        return "`" + Messages.escapeControls(command) + "`";
    }

    /** Returns a sentence with the command that shows why a pod does not run. */
    String describeDiagnosis(String pod) {
        return "For the cause, run " + describe("describe", "pod", pod) + ".";
    }
}
