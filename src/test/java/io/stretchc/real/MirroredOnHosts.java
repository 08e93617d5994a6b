package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Mirrored clusters with TLS on six hosts with systemd, each of which has one server. */
record MirroredOnHosts(SystemdHosts hosts, SshOperator operator) implements MirroredSequence.Environment {
    static final List<String> EAST_HOSTS = List.of("h1", "h2", "h3");
    static final List<String> WEST_HOSTS = List.of("h4", "h5", "h6");
    static final String LINK_VARIABLE = "LINK_PASSWORD";

    private static final String TEMPLATE = """
            format: 1
            cluster:
              name: SHOP
              server_version: %s
              mirroring:
                primary: east
                authorization: { user: link, password: { env: LINK_PASSWORD } }
            defaults: { store_dir: "/var/lib/nats/{server}", sync_interval: always }
            lifecycle: { kind: ssh, user: deploy }
            tls:
              client: { cert_file: /etc/nats/tls/server.crt, key_file: /etc/nats/tls/server.key }
              cluster: { cert_file: /etc/nats/tls/server.crt, key_file: /etc/nats/tls/server.key, ca_file: /etc/nats/tls/ca.crt }
            sites:
              - name: east
                servers: [{ name: east_1, host: h1 }, { name: east_2, host: h2 }, { name: east_3, host: h3 }]
              - name: west
                servers: [{ name: west_1, host: h4 }, { name: west_2, host: h5 }, { name: west_3, host: h6 }]
            accounts:
              - name: SYS
                system: true
                users: [{ user: admin, password: { env: NATS_ADMIN_PASSWORD }, context: { name: admin, tls_ca: secrets/ca.crt } }]
              - name: APP
                users: [{ user: app, password: { env: NATS_APP_PASSWORD }, context: { name: app, tls_ca: secrets/ca.crt } }]
            """;

    /** Replaces the topology of an operator who has the certificates of the six hosts. */
    static MirroredOnHosts declare(SystemdHosts hosts, SshOperator operator, String version) throws IOException {
        Files.writeString(operator.file(Operator.TOPOLOGY), TEMPLATE.formatted(version) + MirroredSequence.STREAMS);
        operator.environment.put(LINK_VARIABLE, "link-Secret/1");
        return new MirroredOnHosts(hosts, operator);
    }

    /** Returns the unit of the server on a host. */
    static String unitOn(String host) {
        return EAST_HOSTS.contains(host)
                ? "nats-east_" + (EAST_HOSTS.indexOf(host) + 1)
                : "nats-west_" + (WEST_HOSTS.indexOf(host) + 1);
    }

    @Override
    public List<String> clientUrls(String site) {
        return (site.equals(MirroredSequence.EAST) ? EAST_HOSTS : WEST_HOSTS)
                .stream().map(host -> "tls://" + host + ":4222").toList();
    }

    @Override
    public void cutLink() {
        hosts.partition(EAST_HOSTS, WEST_HOSTS);
    }

    @Override
    public void loseEast() {
        hosts.cutPower(EAST_HOSTS);
    }

    @Override
    public void bringBackEast() {
        boot(EAST_HOSTS);
    }

    /** Boots hosts, and checks that their boot checks keep the servers stopped. */
    void boot(List<String> names) {
        hosts.boot(names);
        for (String host : names) {
            await().pollInSameThread()
                    .until(() -> hosts.run(host, "journalctl -b -u " + unitOn(host) + "-boot")
                            .contains("stays stopped"));
            assertThat(hosts.pidOf(host, unitOn(host))).isEqualTo("0");
        }
    }

    @Override
    public boolean fences() {
        return true;
    }
}
