package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import io.nats.client.JetStreamApiException;
import io.stretchc.real.EditedStream.Form;
import io.stretchc.real.EditedTopology.Slot;
import java.io.IOException;

/** The kinds of edits that {@link OnePlanIT} draws. A {@link EditedStream} needs no further check. */
enum TopologyEdit {
    REMOVED_USER {
        @Override
        void declare(EditedTopology topology) {
            topology.remove(Slot.USERS, "{ user: leaked, password: { env: NATS_APP_PASSWORD } }");
        }

        @Override
        void assertMade(OnePlanCluster cluster) throws IOException {
            for (int port : cluster.clientPorts()) {
                assertThat(OnePlanCluster.logIn("app", port)).isEqualTo("PONG");
                assertThat(OnePlanCluster.logIn("leaked", port)).contains("Authorization Violation");
            }
        }
    },
    LIMIT {
        @Override
        void declare(EditedTopology topology) {
            topology.add(Slot.LIMITS, "max_connections: 500");
        }

        @Override
        void assertMade(OnePlanCluster cluster) {
            cluster.assertServersReport("/max_connections", "500");
        }
    },
    NEW_STREAM {
        @Override
        void declare(EditedTopology topology) {
            topology.add(Slot.STREAMS, "{ name: FRESH, account: APP, replicas: 3, subjects: [fresh] }");
        }

        @Override
        void assertMade(OnePlanCluster cluster) {
            assertThat(cluster.clientOf("APP").store("fresh", "")).isEqualTo(1);
        }
    },
    /** From the older of the two versions, or to the newer one. */
    UPGRADE {
        @Override
        void declare(EditedTopology topology) {
            if (topology.versionBefore().equals(OnePlanIT.OLDER)) {
                topology.upgrade(OnePlanIT.OLDER, "2.14.11");
            } else {
                topology.upgrade("2.14.11", topology.versionAfter());
            }
        }
    },
    DIRECT_UPGRADE {
        @Override
        void declare(EditedTopology topology) {
            topology.upgrade(OnePlanIT.OLDER, OnePlanIT.NEWER);
            topology.planWith("--direct");
        }
    },
    ROUTE_CREDENTIALS {
        @Override
        void declare(EditedTopology topology) {
            topology.remove(Slot.ROUTES, "authorization: { user: old, password: { env: OLD_ROUTE } }");
            topology.add(Slot.ROUTES, "authorization: { user: new, password: { env: NEW_ROUTE } }");
        }
    },
    ROUTE_TLS {
        @Override
        void declare(EditedTopology topology) {
            topology.add(Slot.TOP, "tls: { cluster: { cert_file: a/s.crt, key_file: a/s.key, ca_file: a/ca.crt } }");
        }

        @Override
        void assertMade(OnePlanCluster cluster) {
            cluster.assertServersReport("/cluster/tls_required", "true");
        }
    },
    ADDRESSES {
        @Override
        void declare(EditedTopology topology) {
            topology.moveRoutePorts();
        }
    },
    ACCOUNT_WITH_IMPORTS {
        @Override
        void declare(EditedTopology topology) {
            topology.add(Slot.ACCOUNTS, """
                    { name: NEW, users: [{ user: new, password: { env: NATS_APP_PASSWORD } }], \
                    exports: [{ stream: news }], imports: [{ service: $JS.API.INFO, account: APP, to: usage }] }""");
            topology.add(Slot.APP, "exports: [{ service: $JS.API.INFO }], imports: [{ stream: news, account: NEW }]");
        }

        @Override
        void assertMade(OnePlanCluster cluster) throws InterruptedException {
            for (int port : cluster.clientPorts()) {
                try (var client = new ApiClient(TestClient.connect(OnePlanCluster.optionsOf("new", port)))) {
                    assertThat(client.send("usage", "").path("streams").asInt()).isPositive();
                    client.connection().publish("news", new byte[0]);
                    ApiClient.next(cluster.news);
                }
            }
        }
    },
    SUBJECT_EXCHANGE {
        @Override
        void declare(EditedTopology topology) {
            topology.change(Form.named("LEFT").with("this"), Form.named("LEFT").with("that"));
            topology.change(
                    Form.named("RIGHT").with("that"), Form.named("RIGHT").with("this"));
        }
    },
    ENCRYPTION_KEY {
        @Override
        void declare(EditedTopology topology) {
            topology.remove(Slot.EXTRA, "jetstream: { key: { env: OLD_KEY } }");
            topology.add(Slot.EXTRA, "jetstream: { key: { env: NEW_KEY } }");
        }
    },
    RENAME {
        @Override
        void declare(EditedTopology topology) {
            topology.change(Form.named("BILLS"), Form.named("INVOICES"));
        }
    },
    STORAGE {
        @Override
        void declare(EditedTopology topology) {
            topology.change(Form.named("ORDERS").inMemory(), Form.named("ORDERS"));
        }
    },
    TO_WORK_QUEUE {
        @Override
        void declare(EditedTopology topology) {
            topology.change(Form.named("JOBS"), Form.named("JOBS").asWorkQueue());
        }
    },
    FROM_WORK_QUEUE {
        @Override
        void declare(EditedTopology topology) {
            topology.change(Form.named("TASKS").asWorkQueue(), Form.named("TASKS"));
        }
    },
    BUCKET {
        @Override
        void declare(EditedTopology topology) {
            topology.remove(Slot.STREAMS, EditedBucket.declare("memory"));
            topology.add(Slot.STREAMS, EditedBucket.declare("file"));
        }

        @Override
        void prepare(OnePlanCluster cluster, OnePlanApplications applications)
                throws IOException, JetStreamApiException {
            applications.add(EditedBucket.start(cluster));
        }
    },
    OTHER_ACCOUNT {
        @Override
        void declare(EditedTopology topology) {
            topology.change(Form.named("AUDIT"), Form.named("AUDIT").in("OPS"));
        }
    };

    /** Writes what the topology has before and after the edit. */
    abstract void declare(EditedTopology topology);

    /** Creates what the edit needs besides its {@link EditedStream}s. */
    void prepare(OnePlanCluster cluster, OnePlanApplications applications) throws IOException, JetStreamApiException {}

    /** Asserts that clients notice the edit. */
    void assertMade(OnePlanCluster cluster) throws IOException, InterruptedException {}
}
