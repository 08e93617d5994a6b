package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.application.session.ExitCode;
import java.io.IOException;
import java.util.List;

/** The objects of a NACK controller that manages the stream {@code ORDERS}. Its pod is never scheduled. */
final class DeclaredNack {
    private static final String NACK = """
            apiVersion: jetstream.nats.io/v1beta2
            kind: Stream
            metadata: { name: orders }
            spec: { name: ORDERS }
            ---
            apiVersion: apps/v1
            kind: Deployment
            metadata: { name: nack }
            spec:
              selector: { matchLabels: { app: nack } }
              template:
                metadata: { labels: { app: nack } }
                spec:
                  nodeSelector: { scheduled: never }
                  containers: [{ name: jsc, image: natsio/jetstream-controller }]
            """;
    private static final String NACK_DEFINITION = """
            apiVersion: apiextensions.k8s.io/v1
            kind: CustomResourceDefinition
            metadata: { name: streams.jetstream.nats.io }
            spec:
              group: jetstream.nats.io
              scope: Namespaced
              names: { kind: Stream, plural: streams }
              versions:
                - name: v1beta2
                  served: true
                  storage: true
                  schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }
            """;

    private final KubernetesCluster cluster;

    DeclaredNack(KubernetesCluster cluster) {
        this.cluster = cluster;
        cluster.apply("default", NACK_DEFINITION);
        cluster.kubectl("wait", "--for=condition=Established", "crd/streams.jetstream.nats.io");
        cluster.apply("default", NACK);
    }

    /** Expects that {@code apply} refuses the last plan, and runs the command that it prints. */
    void pauseAsRefusalSays(Operator operator) throws IOException {
        CommandRun refused = operator.tryApply();

        assertThat(refused.code()).as("%s", refused).isEqualTo(ExitCode.REFUSED.number());
        String pause = "kubectl --context=east --namespace=default scale deployment nack --replicas=0";
        assertThat(refused.err().replaceAll("\\s+", " ")).contains("`ORDERS`", pause);
        assertThat(operator.runProgram(List.of("sh", "-c", pause)).code()).isZero();
    }

    void remove() {
        cluster.kubectl("delete", "deployment", "nack", "--cascade=foreground");
    }
}
