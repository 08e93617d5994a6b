package io.stretchc.real;

import static io.stretchc.recovery.plan.context.Lists.concat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** A real Kubernetes of one node, as its administrator sees it. */
final class KubernetesCluster implements AutoCloseable {
    /** The directory or archive of the official NATS chart. */
    static final Optional<String> OFFICIAL_CHART = Optional.ofNullable(System.getenv("NATS_HELM_CHART"));

    private static final Path RESOURCES =
            Path.of("src/test/resources/io/stretchc/kubernetes").toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    /** Where a command runs. */
    enum Network {
        /** It reaches the API, the pods and their names. */
        INSIDE("inside"),
        /** It reaches only the API, like a workstation. */
        OUTSIDE("outside");

        private final String action;

        Network(String action) {
            this.action = action;
        }
    }

    private final Path directory;

    private KubernetesCluster(Path directory) {
        this.directory = directory;
    }

    static KubernetesCluster create(Path directory) throws IOException {
        return create(directory, 1);
    }

    /** Boots the node. Where that is impossible, the test is skipped and says why; with REQUIRE_HOSTS set, it fails. */
    @SuppressWarnings("SystemOut") // Maven does not print why a test is skipped
    static KubernetesCluster create(Path directory, int number) throws IOException {
        String probe = "[ $(id -u) = 0 ] && command -v micromamba && command -v nft && command -v jq"
                + " && command -v apt-get && findmnt -t cgroup2 && unshare --net true";
        boolean isPossible = ProcessRunner.run(TIMEOUT, "sh", "-c", probe).isSuccess();
        String requirement = "Kubernetes takes Debian, root, Linux namespaces, cgroup2, micromamba, nft and jq";
        assertThat(isPossible || System.getenv("REQUIRE_HOSTS") == null)
                .as(requirement)
                .isTrue();
        if (!isPossible) {
            System.err.println("The Kubernetes driver is NOT tested: " + requirement + ".");
        }
        Assumptions.assumeTrue(isPossible, requirement);
        System.err.println(OFFICIAL_CHART
                .map(chart -> "Using the Helm chart " + chart + ".")
                .orElse("Using a minimal Helm chart. For the official one, set NATS_HELM_CHART to its path."));
        var cluster = new KubernetesCluster(Files.createDirectories(directory));
        try {
            cluster.control(List.of("create", String.valueOf(number)), "");
        } catch (AssertionError e) {
            cluster.close();
            throw e;
        }
        return cluster;
    }

    Path kubeconfig() {
        return directory.resolve("kubeconfig");
    }

    void cutPower() {
        control(List.of("cut"), "");
    }

    /** Boots the cluster again. It reaches no other until it is connected. */
    void start() {
        control(List.of("start"), "");
    }

    /** Connects the cluster to a network, which the first one creates as a network namespace. */
    void connect(String network) {
        control(List.of("connect", network), "");
    }

    /** Wraps a command so that it runs on a machine of that network. */
    List<String> wrap(String network, List<String> command) {
        return script(concat(List.of("network", network), command));
    }

    /** Creates the namespace of a site with the Secret of its passwords. */
    void createSite(String namespace) {
        kubectl("create", "namespace", namespace);
        setPasswords(namespace, Operator.ADMIN_PASSWORD, Operator.APP_PASSWORD);
    }

    void setPasswords(String namespace, String admin, String app) {
        saveSecret(
                namespace,
                "prod-variables",
                List.of("--from-literal=NATS_ADMIN_PASSWORD=" + admin, "--from-literal=NATS_APP_PASSWORD=" + app));
    }

    /** Gives a site the certificate {@code tls} of an authority. */
    void setCertificate(String namespace, Certificates authority) {
        setCertificate(namespace, "prod-files", authority);
    }

    void setCertificate(String namespace, String secret, Certificates authority) {
        saveSecret(
                namespace,
                secret,
                Stream.of("tls.crt", "tls.key", "ca.crt")
                        .map(name -> "--from-file=" + authority.directory().resolve(name))
                        .toList());
    }

    void saveSecret(String namespace, String name, List<String> sources) {
        List<String> create =
                List.of("kubectl", "create", "secret", "generic", name, "--dry-run=client", "--output=json");
        apply(namespace, run(concat(create, sources), ""));
    }

    /** Imports an image in place of nats-box, with the nats CLI of this machine. */
    void addBoxImage(String name) throws IOException {
        Path root = Files.createDirectories(directory.resolve("image-box"));
        String script = """
                install -D "$(command -v nats)" "$0/usr/local/bin/nats"
                printf '#!/bin/sh\\nexec "$@"\\n' | install /dev/stdin "$0/entrypoint.sh"
                """;
        run(List.of("sh", "-ec", script, root.toString()), "");
        control(List.of("image", name, root.toString()), "");
    }

    /** Returns the logs of all servers. */
    String readServerLogs() {
        return ProcessRunner.run(TIMEOUT, "sh", "-c", "tail -n +1 \"$0\"/logs/pods/*/nats/*.log", directory.toString())
                .out();
    }

    /** Imports an image with the name and the layout of the official one. */
    void addImage(String version) throws IOException {
        Path root = directory.resolve("image-" + version);
        Files.copy(
                Binaries.of(version),
                Files.createDirectories(root.resolve("usr/local/bin")).resolve("nats-server"),
                StandardCopyOption.COPY_ATTRIBUTES);
        control(List.of("image", "nats:" + version + "-alpine", root.toString(), "nats-server"), "");
    }

    /** Imports an image with BusyBox and the files below a directory. */
    void addImage(String name, Path root) {
        control(List.of("image", name, root.toString()), "");
    }

    /** Lets a group write to the volume of a claim. {@code fsGroup} does that for the volumes of a real provider. */
    void grantVolume(String namespace, String claim, int group) {
        String uid = kubectl("--namespace=" + namespace, "get", "pvc", claim, "--output=jsonpath={.metadata.uid}");
        run(List.of("install", "-d", "-m", "2770", "-g", String.valueOf(group), directory + "/volumes/" + uid), "");
    }

    /** Runs {@code helm upgrade --install}, as a user or a GitOps controller does. */
    void installRelease(String release, String namespace, Path values, String... options) {
        String chart = OFFICIAL_CHART.orElse(RESOURCES.resolve("chart").toString());
        run(
                concat(
                        List.of(
                                "helm",
                                "upgrade",
                                "--install",
                                release,
                                chart,
                                "--namespace=" + namespace,
                                "--set=natsBox.enabled=false",
                                "--values=" + values),
                        List.of(options)),
                "");
    }

    /** Ends the servers of a release without a shutdown, and keeps its pods away until the next {@code helm upgrade}. */
    void crash(String release, String namespace) {
        control(List.of("signal", namespace, "STOP"), "");
        kubectl("--namespace=" + namespace, "scale", "statefulset", release, "--replicas=0");
        control(List.of("signal", namespace, "KILL"), "");
        kubectl("--namespace=" + namespace, "wait", "--for=delete", "pods", "--all", "--timeout=3m");
    }

    /** Ends all servers of a namespace at the same moment, without a shutdown, and has their pods created again. */
    void crashAndRecreatePods(String namespace) {
        control(List.of("signal", namespace, "STOP"), "");
        kubectl("--namespace=" + namespace, "delete", "pods", "--all", "--wait=false");
        control(List.of("signal", namespace, "KILL"), "");
    }

    void deletePod(String namespace, String pod) {
        String uid = kubectl("--namespace=" + namespace, "get", "pod", pod, "--output=jsonpath={.metadata.uid}");
        kubectl("--namespace=" + namespace, "delete", "pod", pod, "--wait=false");
        awaitPodsGone(List.of(uid));
    }

    void deleteAllPods(String... options) {
        List<String> uids = readPodUids();
        List<String> command = List.of("kubectl", "delete", "pods", "--all", "--all-namespaces", "--wait=false");
        run(concat(command, List.of(options)), "");
        awaitPodsGone(uids);
    }

    /**
     * The wait of `kubectl delete` 1.34 can miss that a StatefulSet has replaced a pod under the same name, and then
     * never ends (kubernetes/kubernetes#135562).
     */
    private void awaitPodsGone(List<String> uids) {
        await().untilAsserted(() -> assertThat(readPodUids()).doesNotContainAnyElementsOf(uids));
    }

    private List<String> readPodUids() {
        return kubectl("get", "pods", "--all-namespaces", "--no-headers", "--output=custom-columns=UID:.metadata.uid")
                .lines()
                .toList();
    }

    /** Drops all traffic between the present pods of a namespace and other pods. */
    void isolate(String namespace) {
        String addresses = kubectl("--namespace=" + namespace, "get", "pods", "--output=jsonpath={..status.podIP}")
                .replace(' ', ',');
        dropForwarded("ip saddr { %1$s } ip daddr != { %1$s }".formatted(addresses));
        dropForwarded("ip saddr != { %1$s } ip daddr { %1$s }".formatted(addresses));
    }

    /** Drops all traffic from pods to this port of other pods. */
    void blockPort(int port) {
        dropForwarded("tcp dport " + port);
    }

    private void dropForwarded(String match) {
        run(List.of("nft", "--file", "-"), """
                table ip partition {
                    chain forward {
                        type filter hook forward priority 0
                        %s drop
                    }
                }
                """.formatted(match));
    }

    void endIsolation() {
        run(List.of("nft", "delete", "table", "ip", "partition"), "");
    }

    /** Waits until so many containers run in a namespace. Their servers may still wait for a configuration. */
    void awaitRunningPods(String namespace, int count) {
        await().until(() -> kubectl("--namespace=" + namespace, "get", "pods", "--no-headers")
                        .lines()
                        .filter(line -> line.contains(" Running "))
                        .count()
                == count);
    }

    @CanIgnoreReturnValue
    String kubectl(String... arguments) {
        return run(concat(List.of("kubectl"), List.of(arguments)), "");
    }

    void apply(String namespace, String manifests) {
        run(List.of("kubectl", "--namespace=" + namespace, "apply", "--filename=-"), manifests);
    }

    /** Runs a shell script in the container of a server, and returns its output whether it succeeds or not. */
    String runInPod(String namespace, String pod, String script) {
        return kubectl(
                "--namespace=" + namespace, "exec", pod, "--container=nats", "--", "sh", "-c", script + "; true");
    }

    List<String> wrap(Network network, List<String> command) {
        return script(concat(List.of(network.action), command));
    }

    @CanIgnoreReturnValue
    String run(List<String> command, String input) {
        return control(concat(List.of(Network.INSIDE.action), command), input);
    }

    private List<String> script(List<String> arguments) {
        return concat(List.of("bash", RESOURCES.resolve("kubernetes").toString(), directory.toString()), arguments);
    }

    @CanIgnoreReturnValue
    private String control(List<String> arguments, String input) {
        var environment = new TreeMap<>(System.getenv());
        environment.remove("KUBECONFIG"); // The tests must never reach the developer's own cluster.
        ProcessResult result = new ProcessRunner(environment)
                .exchange(script(arguments), new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), TIMEOUT);
        assertThat(result.isSuccess()).as("%s: %s", arguments, result).isTrue();
        return result.out().strip();
    }

    @Override
    public void close() {
        control(List.of("destroy"), "");
    }
}
