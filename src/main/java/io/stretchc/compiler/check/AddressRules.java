package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.HostPort;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.GatewaySpec;
import java.util.regex.Pattern;

/** Checks that hosts and listen addresses are valid host names or IP addresses. */
final class AddressRules implements Rule {
    private static final Pattern HOST_NAME = Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_.-]{0,251}[A-Za-z0-9_.])?");
    private static final Pattern IPV6 =
            Pattern.compile("(?!.*:::)(?:[0-9A-Fa-f]{0,4}:){2,7}[0-9A-Fa-f]{0,4}(%[A-Za-z0-9_.-]{1,32})?");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(.+):([0-9]{1,5})");

    private static final int MAX_PORT = 65_535;
    private static final String HOST_REMEDY =
            "Use a host name such as `nats-1.us.example` or an IP address such as `10.1.0.5`, without a scheme or port.";
    private static final String LISTEN_REMEDY =
            "Use `0.0.0.0` for all interfaces, or one IP address of the host, without a scheme or port.";

    private static final String GATEWAY_REMEDY = "Use `host:port`, such as `gw.apac.example:7222`.";

    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        for (ClusterModel cluster : topology.clusters()) {
            for (ServerModel server : cluster.all().toList()) {
                checkHost(server.host(), server.path().child("host"), "host", HOST_REMEDY, diagnostics);
                checkHost(server.listen(), server.path().child("listen"), "listen address", LISTEN_REMEDY, diagnostics);
                if (server.monitoring().listen() != null) {
                    Path path = server.path().child("monitor_listen");
                    checkHost(server.monitoring().listen(), path, "monitoring address", LISTEN_REMEDY, diagnostics);
                }
            }
        }
        GatewaySpec gateway = topology.source().gateway();
        if (gateway != null) {
            Path.ROOT.child("gateway").child("clusters").forEachItem(gateway.clusters(), (cluster, clusterPath) -> {
                Path path = clusterPath.child("hosts");
                path.forEachItem(cluster.hosts(), (host, hostPath) -> checkHostAndPort(host, hostPath, diagnostics));
            });
        }
    }

    private static void checkHost(String host, Path path, String label, String remedy, Diagnostics diagnostics) {
        boolean valid = host.contains(":")
                ? IPV6.matcher(host).matches()
                : HOST_NAME.matcher(host).matches();
        if (!valid) {
            diagnostics.add(Code.NW104, path, """
                    The %s `%s` is not a valid host name or IP address.

                    %s""", label, host, remedy);
        }
    }

    private static void checkHostAndPort(String address, Path path, Diagnostics diagnostics) {
        var matcher = HOST_AND_PORT.matcher(address);
        if (!matcher.matches() || !isValidPort(Integer.parseInt(matcher.group(2)))) {
            diagnostics.add(Code.NW104, path, """
                    The gateway address `%s` is not in the form `host:port`.

                    %s""", address, GATEWAY_REMEDY);
        } else {
            checkHost(HostPort.parseHost(address), path, "host", GATEWAY_REMEDY, diagnostics);
        }
    }

    private static boolean isValidPort(int port) {
        return port > 0 && port <= MAX_PORT;
    }
}
