package io.stretchc.driver;

import io.stretchc.cluster.host.FailureDomains;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The servers whose greeting lets another one start by itself, because it shows that their site is not lost. */
public record Witnesses(List<ServerModel> servers) {
    /** The shell function {@code find_running_witness}. It needs a function {@code read_greeting HOST PORT}. */
    public static final String SHELL_FUNCTION = PackagedText.read("driver/witness.sh");

    /**
     * Returns the witnesses of a server; empty if it needs no evidence. A regular server does not accept a later
     * generation, which runs because the site was lost. No standby server is a witness, because it can outlast the loss
     * of the servers beside it.
     */
    public static Optional<Witnesses> of(ServerModel self, ClusterModel cluster) {
        if (!self.votes() || (cluster.isStandalone() && !cluster.isMirroredSite())) {
            return Optional.empty();
        }
        return Optional.of(new Witnesses(cluster.all()
                .filter(other ->
                        other.isDeclared() && other.votes() && !other.name().equals(self.name()))
                .filter(other -> Objects.equals(other.declaredSite(), self.declaredSite()))
                .filter(other -> !FailureDomains.canBeLostWithout(cluster, self, other))
                .filter(other ->
                        other.role() == Role.SERVER || (other.role() == Role.REPLACEMENT && self.role() != Role.SERVER))
                .toList()));
    }

    /** Returns the input of the shell function. */
    public String toLines() {
        return servers.stream()
                .map(server -> server.clientAddress() + " "
                        + JsonText.escapeLikeGo(
                                "\"" + JsonText.escape(server.name().text()) + "\"") + "\n")
                .collect(Collectors.joining());
    }
}
