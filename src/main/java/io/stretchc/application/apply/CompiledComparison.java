package io.stretchc.application.apply;

import io.stretchc.application.importer.RunningSettings;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExpectedDigests;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.run.PlannedEnd;
import java.util.Optional;

/** Compares a running server with its compiled configuration. */
record CompiledComparison(LiveTopology topology, Console console) implements PlannedEnd.Comparison {
    @Override
    public Optional<String> unlike(ServerName server, ClusterSnapshot snapshot) {
        return RunningSettings.describeDifference(topology, snapshot, server, console);
    }

    @Override
    public boolean confirms(ServerName server, ClusterSnapshot snapshot) {
        return snapshot.server(server)
                .map(state -> state.live().configDigest())
                .filter(digest -> ExpectedDigests.of(
                                topology,
                                snapshot,
                                console,
                                model -> model.name().equals(server))
                        .containsValue(digest))
                .isPresent();
    }
}
