package io.stretchc.compiler.conf;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code gateway.gateways}, with the details that {@link ConfNormalizer} drops. They do not change what a
 * server does, but it refuses to reload a configuration in which they differ (2.9 to 2.15): the order, schemes and
 * credentials of the URLs, and the entry for its own cluster. The order of the entries does not matter.
 *
 * @param urls strings and {@link UnresolvedVariable}s, in their order; empty if a variable with the list is not set
 * @param variable the environment variable that holds the whole list, or null
 * @param tls its normalized TLS settings; empty if it has none
 */
public record RemoteGateway(
        String name,
        List<Object> urls,
        @Nullable String variable,
        ConfBlock tls,
        @Nullable Location location) {

    /** Returns the entries of a configuration that is not normalized. */
    public static List<RemoteGateway> listIn(ConfBlock configuration) {
        var remotes = new ArrayList<RemoteGateway>();
        if (get(configuration, "gateway") instanceof ConfBlock gateway
                && get(gateway, "gateways") instanceof List<?> entries) {
            for (Object entry : entries) {
                if (entry instanceof ConfBlock remote) {
                    remotes.add(read(remote));
                }
            }
        }
        return List.copyOf(remotes);
    }

    private static RemoteGateway read(ConfBlock remote) {
        String key = findKey(remote, "urls").or(() -> findKey(remote, "url")).orElse("urls");
        Object value = remote.getOrDefault(key, List.of());
        Location location = remote.location(key);
        boolean isList = key.equalsIgnoreCase("urls");
        String variable = isList && location != null && location.fromEnvironment() ? location.variable() : null;
        List<?> written = value instanceof List<?> list ? list : List.of(value);
        return new RemoteGateway(
                String.valueOf(get(remote, "name")),
                isList && value instanceof UnresolvedVariable ? List.of() : ConfNormalizer.trimUrls(written),
                variable,
                get(remote, "tls") instanceof ConfBlock tls
                        ? ConfNormalizer.normalizeTls(tls, "other")
                        : new ConfBlock(),
                location);
    }

    /** nats-server ignores the case of the names of settings. */
    private static Optional<String> findKey(ConfBlock block, String name) {
        return block.keySet().stream().filter(name::equalsIgnoreCase).findFirst();
    }

    private static @Nullable Object get(ConfBlock block, String name) {
        return findKey(block, name).map(block::get).orElse(null);
    }

    /** Returns the URLs whose values are known. */
    public List<String> knownUrls() {
        return urls.stream()
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
    }

    /**
     * Returns the names of the gateways whose entries keep a server from reloading one configuration in place of the
     * other. URLs that only the server knows count as equal.
     */
    public static List<String> findDifferences(List<RemoteGateway> before, List<RemoteGateway> after) {
        return Stream.concat(before.stream(), after.stream())
                .map(RemoteGateway::name)
                .distinct()
                .filter(name -> !matchPairwise(named(name, before), named(name, after), RemoteGateway::mayEqual))
                .toList();
    }

    private static List<RemoteGateway> named(String name, List<RemoteGateway> remotes) {
        return remotes.stream().filter(remote -> remote.name.equals(name)).toList();
    }

    private boolean mayEqual(RemoteGateway other) {
        boolean isSameVariable = variable != null && variable.equals(other.variable);
        boolean mayHaveSameUrls = isSameVariable
                || urls.isEmpty()
                || other.urls.isEmpty()
                || matchPairwise(urls, other.urls, RemoteGateway::mayBeSameUrl);
        return mayHaveSameUrls && Objects.equals(tls.get("timeout"), other.tls.get("timeout"));
    }

    private static boolean mayBeSameUrl(Object one, Object other) {
        return one instanceof UnresolvedVariable || other instanceof UnresolvedVariable || one.equals(other);
    }

    private static <T> boolean matchPairwise(List<T> first, List<T> second, BiPredicate<T, T> matches) {
        return first.size() == second.size()
                && IntStream.range(0, first.size()).allMatch(i -> matches.test(first.get(i), second.get(i)));
    }

    /** Omits the URLs, which may have credentials. */
    @Override
    public String toString() {
        return "the gateway " + name;
    }
}
