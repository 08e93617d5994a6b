package io.stretchc.application.lab;

import io.stretchc.application.session.LocalCluster;
import io.stretchc.application.session.LocalClusters;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.nats.CredentialsException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives the core access to the labs in the state directory that the environment names. */
public final class LabDirectory implements LocalClusters {
    private static final List<String> STATE_DIRECTORY_VARIABLES = List.of("STRETCHC_STATE", "XDG_STATE_HOME", "HOME");

    private final Map<String, String> environment;

    public LabDirectory(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public LocalCluster getByName(String name) throws CredentialsException {
        try {
            LabCatalog catalog = LabCatalog.of(environment);
            return access(catalog, catalog.select(name));
        } catch (LocalServerException e) {
            throw new CredentialsException(e.getMessage());
        }
    }

    @Override
    public Optional<LocalCluster> findByTopology(ResolvedTopology topology) throws CredentialsException {
        if (!hasStateDirectory()) {
            return Optional.empty();
        }
        try {
            LabCatalog catalog = LabCatalog.of(environment);
            return catalog.findByTopology(topology).map(lab -> access(catalog, lab));
        } catch (LocalServerException e) {
            throw new CredentialsException(e.getMessage());
        }
    }

    @Override
    public Optional<LocalCluster> findDefault() {
        try {
            LabCatalog catalog = LabCatalog.of(environment);
            return Optional.of(access(catalog, catalog.select(null)));
        } catch (LocalServerException e) {
            return Optional.empty(); // there is no lab, or there are several
        }
    }

    private boolean hasStateDirectory() {
        return STATE_DIRECTORY_VARIABLES.stream()
                .anyMatch(name -> !environment.getOrDefault(name, "").isEmpty());
    }

    private LocalCluster access(LabCatalog catalog, LabState lab) {
        return new LabAccess(catalog.home(), lab, environment);
    }
}
