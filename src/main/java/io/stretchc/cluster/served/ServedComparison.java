package io.stretchc.cluster.served;

import io.stretchc.cluster.served.Shortfall.Kind;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares what a server serves after a step with what it served before. A difference is a {@link Shortfall} unless the
 * plan lists it, an application or a limit has caused it, or the other end of a link has gone.
 *
 * @param snapshot the rest of the cluster, at about the time of {@code now}
 */
public record ServedComparison(
        Served before, Reading now, ClusterSnapshot snapshot, Removals removals, PlannedChanges planned) {

    /** Returns the shortfalls, causes before their effects. */
    public List<Shortfall> findShortfalls() {
        var found = new ArrayList<Shortfall>();
        if (before.hasJetStream() && planned.keepsJetStream() && !after().hasJetStream()) {
            found.add(missing("JetStream is not running"));
        }
        lacking(before.routes(), after().routes())
                .filter(route -> planned.routes().contains(route) && !isDown(route))
                .forEach(route -> found.add(missing(Messages.format("the route to `%s` is gone", route))));
        lacking(before.gateways(), after().gateways())
                .filter(gateway -> planned.gateways().contains(gateway) && !isOutOfReach(gateway))
                .forEach(gateway -> found.add(missing(Messages.format("the gateway to `%s` is gone", gateway))));
        compareLogins(before.logins(), after().logins(), planned).ifPresent(found::add);
        lacking(before.accounts(), after().accounts())
                .filter(account -> after().hasJetStream() && planned.accounts().contains(account))
                .forEach(account -> found.add(missing(Messages.format("account `%s` has no JetStream", account))));
        found.addAll(new AssetComparison(this).findShortfalls());
        return found;
    }

    Served after() {
        return now.served();
    }

    private static Stream<String> lacking(List<String> earlier, List<String> present) {
        return earlier.stream().filter(name -> !present.contains(name));
    }

    private static Shortfall missing(String text) {
        return new Shortfall(Kind.MISSING, text);
    }

    /** From a server that is cut off, all others seem down. Only a third server can show that one is. */
    private boolean isDown(String peer) {
        return snapshot.server(new ServerName(peer))
                        .filter(state -> !state.isGreetingOnly())
                        .isEmpty()
                && others().findAny().isPresent();
    }

    /** The other servers of the cluster have lost their gateways too if the cause is at the far end. */
    private boolean isOutOfReach(String gateway) {
        String cluster =
                snapshot.server(before.server()).map(ServerState::cluster).orElse("");
        List<ServerState.Links> links = others().filter(
                        server -> server.cluster().equals(cluster))
                .flatMap(server -> Stream.ofNullable(server.live().links()))
                .toList();
        return !links.isEmpty()
                && links.stream().noneMatch(link -> link.gateways().contains(gateway));
    }

    private Stream<ServerState> others() {
        return snapshot.servers().stream()
                .filter(server -> !server.isGreetingOnly() && !server.name().equals(before.server()));
    }

    /** Compares only the logins, which is possible without a connection to the cluster. */
    public static Optional<Shortfall> compareLogins(Logins before, Logins after, PlannedChanges planned) {
        List<String> rejected = lacking(before.accepted(), after.accepted())
                .filter(account -> !planned.changedLogins().contains(account))
                .toList();
        if (rejected.isEmpty()) {
            return Optional.empty();
        }
        return switch (after.port()) {
            case OPEN -> Optional.of(missing(Messages.format("it rejects the credentials for %s", rejected)));
            case CLOSED ->
                planned.movesClientPort() ? Optional.empty() : Optional.of(missing("its client port does not answer"));
            case UNKNOWN ->
                Optional.of(new Shortfall(
                        Kind.UNCHECKED, "which credentials it accepts, because no address is known to lead to it"));
        };
    }
}
