package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.real.KubernetesCluster.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An operator who follows the manual's page on Kubernetes, with its example topology. Each site is a namespace. */
final class KubernetesOperator extends Operator {
    static final List<String> SITES = List.of("east", "west");
    static final List<String> HOSTS = SITES.stream()
            .flatMap(site -> Stream.of(0, 1, 2).map(ordinal -> hostOf(site + "-" + ordinal, site)))
            .toList();

    private static final Path EXAMPLES = Path.of("src/docs/examples").toAbsolutePath();

    /** Where the operator's commands run. */
    Network network = Network.INSIDE;

    private final KubernetesCluster cluster;

    /** Creates the topology, the namespaces, their contexts and the Secrets with the passwords and the certificate. */
    KubernetesOperator(KubernetesCluster cluster, Path home, String version) throws IOException, InterruptedException {
        super(home);
        this.cluster = cluster;
        cluster.addImage(version);
        Files.copy(EXAMPLES.resolve("kubernetes.yaml"), file(TOPOLOGY));
        edit("2.12.15", version);
        Files.copy(cluster.kubeconfig(), file("kubeconfig"));
        environment.put("KUBECONFIG", file("kubeconfig").toString());
        SITES.forEach(this::createSite);
        issueCertificate(
                Certificates.createAuthority(file("route-authority")),
                SITES.stream().map(site -> "*." + namespaceOf(site) + ".svc").toList());
    }

    void createSite(String site) {
        configure("set-context", site, "--cluster=local", "--user=admin");
        cluster.createSite(namespaceOf(site));
    }

    static String namespaceOf(String site) {
        return "nats-" + site;
    }

    static String hostOf(String pod, String site) {
        return pod + "." + site + "-headless." + namespaceOf(site) + ".svc";
    }

    @Override
    List<String> onOperatorMachine(List<String> command) {
        return cluster.wrap(network, command);
    }

    void useArbitersInsteadOfStandIns() throws IOException {
        edit("stand_ins: [{ for: west-0 }, { for: west-1 }, { for: west-2 }]", "arbiters: [{ name: east-vote }]");
        edit("stand_ins: [{ for: east-0 }, { for: east-1 }, { for: east-2 }]", "arbiters: [{ name: west-vote }]");
    }

    /** Encrypts clients too. The certificate has the names of the releases' pods, and the given ones. */
    void enableTls(List<String> otherHosts) throws IOException, InterruptedException {
        if (!Files.exists(file("authority"))) {
            var unused = Certificates.createAuthority(file("authority"));
            edit("  cluster: { cert_file:", """
                      client: { cert_file: /etc/stretchc/tls.crt, key_file: /etc/stretchc/tls.key }
                      cluster: { cert_file:\
                    """);
            environment.put("NATS_CA", "authority/ca.crt");
        }
        issueCertificate(new Certificates(file("authority")), otherHosts);
    }

    /** Replaces the certificate for routes by one that has the names of the releases' pods, and the given ones. */
    void issueRouteCertificate(List<String> otherHosts) throws IOException, InterruptedException {
        issueCertificate(new Certificates(file("route-authority")), otherHosts);
    }

    private void issueCertificate(Certificates authority, List<String> otherHosts)
            throws IOException, InterruptedException {
        String names = Stream.concat(SITES.stream().map(site -> hostOf("*", site)), otherHosts.stream())
                .map(host -> "DNS:" + host)
                .collect(Collectors.joining(","));
        authority.issue("tls", names, 90);
        SITES.forEach(site -> cluster.setCertificate(namespaceOf(site), authority));
    }

    /** Gives each context a service account that has the shipped role in its namespace, and nothing else. */
    void useShippedRole() throws IOException {
        for (String site : SITES) {
            String namespace = "--namespace=" + namespaceOf(site);
            cluster.apply(namespaceOf(site), Files.readString(EXAMPLES.resolve("kubernetes-role.yaml")));
            cluster.kubectl(namespace, "create", "serviceaccount", "stretchc");
            cluster.kubectl(
                    namespace,
                    "create",
                    "rolebinding",
                    "stretchc",
                    "--role=stretchc",
                    "--serviceaccount=" + namespaceOf(site) + ":stretchc");
            configure("set-credentials", site, "--token=" + cluster.kubectl(namespace, "create", "token", "stretchc"));
            configure("set-context", site, "--user=" + site);
        }
    }

    /** Points the context of a site at a closed port. */
    void cutOffApi(String site) {
        configure("set-cluster", "unreachable", "--server=https://127.0.0.1:1");
        configure("set-context", site, "--cluster=unreachable");
    }

    void reconnectApi(String site) {
        configure("set-context", site, "--cluster=local");
    }

    /** Compiles the values, and installs or upgrades the releases of these sites. */
    void syncReleases(List<String> sites) {
        syncReleases(sites, "out/PROD/helm/SITE.yaml");
    }

    void syncMirroredReleases(List<String> sites) {
        syncReleases(sites, "out/PROD/SITE/helm/SITE.yaml");
    }

    void syncReleases(List<String> sites, String valuesFile) {
        CommandRun compile = run("compile", TOPOLOGY, "--format", "helm");
        assertThat(compile.code()).as("%s", compile).isZero();
        sites.forEach(site -> cluster.installRelease(site, namespaceOf(site), file(valuesFile.replace("SITE", site))));
    }

    private void configure(String... arguments) {
        cluster.kubectl(Stream.concat(Stream.of("--kubeconfig=" + file("kubeconfig"), "config"), Stream.of(arguments))
                .toArray(String[]::new));
    }
}
