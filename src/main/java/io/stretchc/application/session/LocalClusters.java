package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.Optional;

/** Finds the {@link LocalCluster}s of this machine. The command line provides the implementation. */
public interface LocalClusters {
    /** For a machine without local clusters. */
    LocalClusters NONE = new LocalClusters() {
        @Override
        public LocalCluster getByName(String name) throws CredentialsException {
            throw new CredentialsException("lab " + Messages.quote(name) + " not found on this machine");
        }

        @Override
        public Optional<LocalCluster> findByTopology(ResolvedTopology topology) {
            return Optional.empty();
        }

        @Override
        public Optional<LocalCluster> findDefault() {
            return Optional.empty();
        }
    };

    /**
     * Returns the cluster that {@code --lab} names.
     *
     * @throws CredentialsException if there is no such cluster
     */
    LocalCluster getByName(String name) throws CredentialsException;

    /**
     * Finds the cluster that runs a topology.
     *
     * @throws CredentialsException if several clusters do
     */
    Optional<LocalCluster> findByTopology(ResolvedTopology topology) throws CredentialsException;

    /**
     * Finds the only running cluster or, if none is running, the only existing one. Empty if the choice is ambiguous.
     */
    Optional<LocalCluster> findDefault();
}
