package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action.CompletionEvidence;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An action that changes hosts, but nothing that the cluster reports. The driver checks its result on the hosts. */
public sealed interface HostAction extends Action {
    @Override
    default Set<Trait> traits() {
        return EnumSet.of(Trait.NEEDS_DRIVER);
    }

    @Override
    default List<NatsCommand> commands() {
        return List.of();
    }

    @Override
    default CompletionEvidence completionEvidence() {
        return CompletionEvidence.DRIVER_CHECK;
    }

    /**
     * Installs what servers need on their hosts, and starts none. A running server keeps its binary and configuration.
     *
     * @param version the version of nats-server for the servers that do not run
     * @param isFirstDeployment whether the regular servers are about to start for the first time
     */
    @JsonTypeName("prepare_servers")
    record PrepareServers(
            @JsonProperty("servers") List<ServerLocation> preparedServers,
            @JsonProperty("version") ServerVersion version,

            @JsonProperty("first_deployment") @Stored(optional = true)
            boolean isFirstDeployment)
            implements HostAction {
        @Override
        public String title() {
            return "Prepare " + Messages.formatCount(preparedServers.size(), "server");
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.prepareServers(this);
        }

        @Override
        public Optional<ServerVersion> preparedVersion() {
            return Optional.of(version);
        }
    }

    /** Deletes a store backup or an old store, provided that it is still the one that the plan saw. */
    @JsonTypeName("prune_store")
    record PruneStore(@JsonProperty("store") KeptStore store) implements HostAction {
        @Override
        public Optional<KeptStore> prunedStore() {
            return Optional.of(store);
        }

        @Override
        public String title() {
            return "Delete " + store.kind().title() + " " + store.id();
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.pruneStore(this);
        }
    }

    /** Stops servers and keeps them from starting. Their stores stay as they are. */
    @JsonTypeName("fence_servers")
    record FenceServers(
            @JsonProperty("servers") List<ServerLocation> fencedServers,
            @JsonProperty("cause") Cause cause) implements HostAction {
        /** Why the servers are fenced. */
        public enum Cause {
            /** This plan declares them lost. The reachable hosts record that, and unreachable ones are fenced later. */
            @JsonProperty("failover")
            FAILOVER,
            /** An earlier plan declared them lost. A server that a plan has started again since is left alone. */
            @JsonProperty("returned")
            RETURNED,
            /** They still run behind a network partition, and the operator is about to declare them lost. */
            @JsonProperty("partitioned")
            PARTITIONED,
            /** The other mirrored site takes over. It records that itself, so no host has to be reachable. */
            @JsonProperty("promotion")
            PROMOTION
        }

        @Override
        public boolean fencesForPromotion() {
            return cause == Cause.PROMOTION;
        }

        @Override
        public String title() {
            String servers = NameLists.joinAll(ServerLocation.names(fencedServers));
            return switch (cause) {
                case FAILOVER -> "Record the loss of " + servers + ", and fence where reachable";
                case PROMOTION -> "Fence " + servers + " where reachable";
                case RETURNED, PARTITIONED -> "Fence " + servers;
            };
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fenceServers(this);
        }
    }
}
