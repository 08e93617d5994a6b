package io.stretchc.recovery.steps;

import static io.stretchc.recovery.steps.Trait.CHANGES_MEMBERS;
import static io.stretchc.recovery.steps.Trait.NEEDS_DRIVER;
import static io.stretchc.recovery.steps.Trait.NEVER_SKIPPED;
import static io.stretchc.recovery.steps.Trait.RESTARTS_SERVER;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Reboots a host, and starts its servers again with their stores. No snapshot tells a reboot from a restart, so the
 * step is never skipped, and the host records which plan has rebooted it.
 *
 * @param rebootedServers all servers that run on the host; never empty
 */
@JsonTypeName("reboot_host")
public record RebootHost(@JsonProperty("servers") List<ServerLocation> rebootedServers) implements Action.OnServer {
    public String host() {
        return rebootedServers.get(0).host();
    }

    @Override
    public ServerName server() {
        return rebootedServers.get(0).server();
    }

    @Override
    public Role role() {
        return rebootedServers.get(0).role();
    }

    @Override
    public List<ServerName> restartedServers() {
        return ServerLocation.names(rebootedServers);
    }

    @Override
    public String title() {
        return "Reboot host " + host() + " with " + NameLists.joinAll(restartedServers());
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
        return visitor.rebootHost(this);
    }

    @Override
    public Set<Trait> traits() {
        return EnumSet.of(NEEDS_DRIVER, CHANGES_MEMBERS, RESTARTS_SERVER, NEVER_SKIPPED);
    }
}
