package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RouteMeshTest {
    private static final List<ServerName> FOUR = names("a", "b", "c", "d");
    private static final List<ServerName> THREE = names("a", "b", "c");

    @Test
    void noReplyCanComeOnceBothEndsOfEveryRouteHaveReplied() {
        assertThat(meshOf(reply("a", 4, "b", "b")).provesRestUnreachable(FOUR)).isFalse();
        assertThat(meshOf(reply("a", 4, "b", "b"), reply("b", 4, "a", "a")).provesRestUnreachable(FOUR))
                .isTrue();
    }

    @Test
    void unexpectedServersAreAwaited() {
        RouteMesh withArbiter = meshOf(reply("a", 4, "b", "arbiter"), reply("b", 4, "a"));
        RouteMesh withSecondProcess = meshOf(reply("a", 4, "b", "b"), reply("b", 4, "a"));
        RouteMesh withLeafNode = meshOf(reply("a", 5, "b"), reply("b", 5, "a"));
        RouteMesh withGateway = meshOf(reply("a", 1).replace("\"routes\"", "\"gateways\":[{}],\"routes\""));

        assertThat(List.of(withArbiter, withSecondProcess, withLeafNode, withGateway))
                .noneMatch(mesh -> mesh.provesRestUnreachable(FOUR));
    }

    @Test
    void replyWithoutStatisticsProvesNothing() {
        assertThat(meshOf("{\"server\":{\"name\":\"a\",\"id\":\"Na\"}}").provesRestUnreachable(FOUR))
                .isFalse();
    }

    @Test
    void serversAreConnectedOnlyWithAllRoutesAndStatistics() {
        String first = reply("a", 3, "b", "b", "c", "c");
        String second = reply("b", 3, "a", "a", "c", "c");

        assertThat(meshOf(first, second, reply("c", 3, "a", "a", "b", "b")).connectsAll(THREE))
                .isTrue();
        assertThat(List.of(
                        meshOf(first, second),
                        meshOf(first, second, reply("c", 3, "a", "a")),
                        meshOf(first, second, reply("c", 3, "a", "a", "b")),
                        meshOf(first, second, reply("c", 2, "a", "a", "b", "b"))))
                .noneMatch(mesh -> mesh.connectsAll(THREE));
    }

    private static List<ServerName> names(String... names) {
        return Stream.of(names).map(ServerName::new).toList();
    }

    private static RouteMesh meshOf(String... replies) {
        var mesh = new RouteMesh();
        Stream.of(replies).forEach(mesh::add);
        return mesh;
    }

    private static String reply(String name, int knownServers, String... routes) {
        return """
                {"server":{"name":"%s","id":"N%s","ver":"2.15.4"},"statsz":{"active_servers":%d,"routes":[%s]}}""".formatted(
                        name,
                        name,
                        knownServers,
                        Stream.of(routes).map("{\"name\":\"%s\"}"::formatted).collect(Collectors.joining(",")));
    }
}
