package io.stretchc.driver.ssh;

import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.GatewayUrls;
import io.stretchc.compiler.resolve.RouteVariables;
import io.stretchc.driver.CompiledServer;
import io.stretchc.platform.hash.Sha256;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The variables of this machine for one server, including its {@link PeerUrls}. */
record DerivedUrls(SshHosts hosts, CompiledServer server) {
    Optional<String> findValue(String variable) {
        Optional<PeerUrls> urls = findDerived(variable);
        return urls.isPresent()
                ? urls.get().findValue(this::readVariable)
                : hosts.secrets().findValue(variable);
    }

    /**
     * Returns the line that a server should have for a variable; empty if this machine lacks it, or if the host has the
     * same URLs in another spelling. Replacing those would restart the server for nothing.
     */
    Optional<SecretContent> findVariable(String variable, ServerInspection installed) {
        if (findDerived(variable).filter(urls -> isInstalled(urls, installed)).isPresent()) {
            return Optional.empty();
        }
        return findValue(variable).map(value -> LocalSecrets.toLine(variable, value));
    }

    /** Returns the variable from which another one is derived; empty if it is not. */
    Optional<String> findPasswordVariable(String variable) {
        return findDerived(variable).flatMap(PeerUrls::passwordVariable);
    }

    private Optional<PeerUrls> findDerived(String variable) {
        boolean isSet = readVariable(variable) != null
                && !RouteVariables.isIntermediate(variable)
                && !PeerUrls.findAmbiguousVariables(hosts.cluster()).contains(variable);
        return isSet ? Optional.empty() : PeerUrls.find(hosts.cluster(), server.model(), variable);
    }

    /** The operator of a single cluster may have chosen other addresses than the compiled ones. */
    private boolean isInstalled(PeerUrls urls, ServerInspection installed) {
        return installed.variableDigests().containsKey(urls.variable())
                && !RouteVariables.isIntermediate(urls.variable())
                && !isPasswordReplaced(urls, installed)
                && (!hosts.cluster().isSuperCluster() || hasSamePeers(urls, installed));
    }

    private boolean isPasswordReplaced(PeerUrls urls, ServerInspection installed) {
        return urls.passwordVariable()
                .flatMap(name -> installed
                        .findDigest(SecretTransfer.Kind.VARIABLE, name)
                        .flatMap(digest -> hosts.secrets()
                                .findVariable(name)
                                .filter(local -> !local.digest().equals(digest))))
                .isPresent();
    }

    /** A server need not list the route to itself. One that is installed needs no repeated URLs either. */
    private boolean hasSamePeers(PeerUrls urls, ServerInspection installed) {
        String own = server.model().routeAddress().toString();
        List<String> others = urls.addresses().stream()
                .filter(address -> !address.equals(own))
                .toList();
        List<String> once =
                urls.addresses().stream().map(GatewayUrls::withoutRepetition).toList();
        Optional<String> user = urls.findUser(this::readVariable);
        return Stream.of(urls.addresses(), others, once)
                .map(addresses -> digestOfPeers(user, addresses))
                .anyMatch(digest -> digest.equals(installed.peerDigests().get(urls.variable())));
    }

    /** Returns the digest of what the shell function {@code list_peers} prints. */
    private static String digestOfPeers(Optional<String> user, List<String> addresses) {
        return Sha256.hex(user.stream()
                .flatMap(name ->
                        addresses.stream().map(address -> name + "@" + address.replaceAll("[\\[\\]]", "") + "\n"))
                .distinct()
                .sorted()
                .collect(Collectors.joining()));
    }

    private @Nullable String readVariable(String name) {
        return hosts.secrets().findValue(name).orElse(null);
    }
}
