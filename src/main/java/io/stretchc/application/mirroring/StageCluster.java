package io.stretchc.application.mirroring;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.mirroring.StreamChanges;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.steps.StreamAction;
import java.util.Optional;

/**
 * The cluster of one site, as the engine sees it during a stage. It offers no message contents, because the stages, and
 * not the forecasts of a topology change, decide what happens to the positions of consumers.
 */
record StageCluster(SiteName site, Cluster live, StreamChanges changes, DemotionBackups backups) implements Cluster {
    @Override
    public ClusterSnapshot look() throws QueryFault {
        return live.look();
    }

    @Override
    public ClusterQuery system() throws QueryFault {
        return live.system();
    }

    @Override
    public Optional<ClusterQuery> account(String name) throws QueryFault {
        return live.account(name);
    }

    @Override
    public Optional<Lease> connectApartFrom(ServerState server, String account) throws QueryFault {
        return live.connectApartFrom(server, account);
    }

    @Override
    public long metaBacklog(ServerState server) throws QueryFault {
        return live.metaBacklog(server);
    }

    @Override
    public Optional<String> otherRun() throws QueryFault {
        return live.otherRun();
    }

    @Override
    public Call.Reply restore(StreamAction.RestoreStream action, Sending sending) throws QueryFault {
        return backups.restore(site, action, changes, sending);
    }
}
