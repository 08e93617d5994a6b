package io.stretchc.real;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Six servers as someone configured them without stretchc. The passwords are in the configurations, in included files,
 * in configuration variables and in the environment.
 */
final class HandWrittenCluster {
    static final int SERVERS = 6;
    static final String ADMIN_PASSWORD = "123456";

    private static final String USERS = """
            ADMIN: { user: admin, password: "123456" }
            system_account: SYS
            accounts {
              SYS { users: [ $ADMIN ] }
              APP {
                jetstream: enabled
                users: [
                  { user: app, password: "5M" },
                  { user: env, password: $ENV_PASSWORD },
                  { user: inc, include "inc.conf" }
                ]
              }
            }
            """;

    private HandWrittenCluster() {}

    /**
     * Returns the files in {@code /etc/nats} of one server, by name.
     *
     * @param addressPrefix the address of each host without its last digit, which is the number of its server
     */
    static Map<String, String> filesOf(int number, String addressPrefix, int clientPort, int routePort, String store) {
        String routes = IntStream.rangeClosed(1, SERVERS)
                .mapToObj(other -> "nats://route:p4ss%20w0rd@" + addressPrefix + other + ":" + routePort)
                .collect(Collectors.joining(", "));
        String address = addressPrefix + number;
        String configuration =
                """
                server_name: n%d
                listen: %s:%d
                server_tags: [ "az:%d" ]
                jetstream { store_dir: "%s" }
                cluster {
                  name: SHOP
                  listen: %s:%d
                  authorization { user: route, password: "p4ss w0rd" }
                  routes: [ %s ]
                }
                include users.conf
                """.formatted(number, address, clientPort, (number + 2) / 3, store, address, routePort, routes);
        return Map.of(
                "nats.conf",
                configuration,
                "users.conf",
                USERS,
                "inc.conf",
                "password: \"true\"\n",
                "environment",
                "ENV_PASSWORD='\"12e4\"'\n");
    }
}
