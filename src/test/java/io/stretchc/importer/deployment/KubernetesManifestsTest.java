package io.stretchc.importer.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.importer.ServerConf;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesManifestsTest {
    private static final String PODS = "pods.yaml";
    private static final String DATA = "data.yaml";
    private static final String POD_NAME = "{ name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }";
    private final DeploymentFixture files = new DeploymentFixture();

    /** Writes a workload whose container has these keys, and whose configuration is {@code server_name: $NAME}. */
    private void writeWorkload(String kind, String spec, String container) {
        files.write(PODS, """
                kind: %s
                metadata: { name: bus, namespace: eu }
                spec:
                  %s
                  template:
                    metadata: { labels: { zone: a } }
                    spec:
                      containers:
                        - { image: natsio/nats-server-config-reloader, args: [-pid, /p, -config, /c/n.conf] }
                        - { image: nats, args: [-c, /c/n.conf], volumeMounts: [{ name: c, mountPath: /c }], %s }
                      volumes: [{ name: c, configMap: { name: main } }]
                """.formatted(kind, spec, container));
        files.write(DATA, """
                kind: List
                items:
                  - { kind: ConfigMap, metadata: { name: other }, data: { n.conf: "port: 1" } }
                  - { kind: ConfigMap, metadata: { name: main, namespace: us }, data: { n.conf: "port: 2" } }
                  - { kind: ConfigMap, metadata: { name: main }, data: { n.conf: "server_name: $NAME" } }
                  - { kind: ConfigMap, metadata: { name: vars }, data: { NAME: mapped, ME: prefixed } }
                  - { kind: Secret, metadata: { name: vars }, data: { NAME: c2VjcmV0 } }
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
            env: [POD_NAME, { name: NAME, value: "eu-$(POD)" }]                                            | eu-bus-0
            env: [POD_NAME, { name: A, value: "a$(POD)" }, { name: NAME, value: "$(A)$$(A)" }]             | 'abus-0$(A)'
            env: [{ name: NAME, value: $HOSTNAME }]                                                        | bus-0
            env: [{ name: NAME, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }]              | eu
            env: [{ name: NAME, valueFrom: { fieldRef: { fieldPath: "metadata.labels['zone']" } } }]       | a
            env: [{ name: NAME, valueFrom: { configMapKeyRef: { name: vars, key: NAME } } }]               | mapped
            env: [{ name: NAME, valueFrom: { secretKeyRef: { name: vars, key: NAME } } }]                  | secret
            envFrom: [{ configMapRef: { name: vars } }, { secretRef: { name: vars } }]                     | secret
            envFrom: [{ prefix: NA, configMapRef: { name: vars } }]                                        | prefixed
            envFrom: [{ secretRef: { name: gone } }], env: [{ name: NAME, value: own }]                    | own
            envFrom: [{ configMapRef: { name: vars } }, { secretRef: { name: gone } }]                     | $NAME
            env: [{ name: NAME, valueFrom: { secretKeyRef: { name: gone, key: NAME } } }]                  | $NAME
            env: [{ name: A, valueFrom: { fieldRef: { fieldPath: status.podIP } } }, { name: NAME, value: n$(A) }] | $NAME
            env: [{ name: NAME, value: "n$(POD)" }, POD_NAME]                                              | $NAME
            """)
    void environmentIsBuiltAsTheKubeletDoes(String container, String name) throws Exception {
        writeWorkload("StatefulSet", "", container.replace("POD_NAME", POD_NAME));

        files.assertMeans("server_name: " + name, PODS, DATA);
    }

    @Test
    void podsOfAStatefulSetAreNumberedFromItsFirstOrdinal() throws Exception {
        writeWorkload(
                "StatefulSet", "replicas: 2\n  ordinals: { start: 3 }", "env: [{ name: NAME, value: $HOSTNAME }]");

        assertThat(files.servers(PODS, DATA)).extracting(ServerConf::name).containsExactly("bus-3", "bus-4");
    }

    @Test
    void podsOfADeploymentAllCountButHaveUnknownNames() throws Exception {
        writeWorkload("Deployment", "replicas: 2", "env: [" + POD_NAME.replace("POD", "NAME") + "]");

        assertThat(files.servers(PODS, DATA)).hasSize(2).noneMatch(ServerConf::hasExplicitName);
    }

    @Test
    void missingConfigMapIsNamed() {
        writeWorkload("StatefulSet", "", "name: nats");

        assertThatThrownBy(() -> files.servers(PODS))
                .isInstanceOf(ConfException.class)
                .hasMessageContaining("`main`");
    }

    @Test
    void includesFollowSubPathsItemsAndProjectedVolumes() throws Exception {
        files.write(PODS, """
                { kind: ConfigMap, metadata: { name: a }, data: { main: "include auth/users.conf", users.conf: "port: 1" } }
                ---
                { kind: Secret, metadata: { name: b }, stringData: { key: "port: 2" } }
                ---
                kind: Pod
                metadata: { name: bus }
                spec:
                  containers:
                    - image: nats
                      args: [-c, /c/n.conf]
                      volumeMounts: [{ name: a, mountPath: /c/n.conf, subPath: main }, { name: b, mountPath: /c/auth/ }]
                  volumes:
                    - { name: a, configMap: { name: a } }
                    - { name: b, projected: { sources: [{ secret: { name: b, items: [{ key: key, path: users.conf }] } }] } }
                """);

        files.assertMeans("port: 2", PODS);
    }

    @Test
    void daemonSetsAndKustomizationsAreReported() throws Exception {
        writeWorkload("DaemonSet", "", "name: nats");
        files.write("kustomization.yaml", "resources: [pods.yaml]\nnamePrefix: prod-");

        files.servers(PODS, DATA, "kustomization.yaml");

        assertThat(files.unverified()).hasSize(2);
    }

    @Test
    void undefinedReferenceIsLeftToTheShell() throws Exception {
        files.write("pod.yaml", """
                apiVersion: v1
                kind: Pod
                metadata: { name: bus }
                spec: { containers: [{ image: nats, command: [sh, -c, "nats-server -n eu-$(hostname)"] }] }
                """);

        files.assertMeans("server_name: eu-bus", "pod.yaml");
    }
}
