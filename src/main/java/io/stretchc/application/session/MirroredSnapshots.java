package io.stretchc.application.session;

import io.stretchc.change.survival.SiteSnapshots;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.TreeMap;

/** Gets the snapshots of mirrored clusters for the commands that also work without them. */
public record MirroredSnapshots(MirroredTopology topology, Console console) {
    /** Reads the snapshot of one of the sites. */
    public SiteSnapshots read(String file) {
        ClusterSnapshot snapshot = SnapshotFile.read(file, console);
        SiteName site = topology.sites().stream()
                .filter(candidate -> candidate.text().equals(snapshot.domain()))
                .findFirst()
                .orElseThrow(
                        () -> new CommandExitException(ExitCode.USAGE, Messages.format("""
                        the snapshot `%s` is not of one of the mirrored sites

                        Its JetStream domain must be one of %s. Create it with `stretchc observe TOPOLOGY --in-site SITE`.""", file, topology.sites())));
        return SiteSnapshots.of(site, snapshot);
    }

    /** Observes both sites, or the one that the connection options select. */
    public SiteSnapshots observe(Connection connection) throws QueryFault, CredentialsException {
        String selected = connection.options().get(ConnectionOption.SITE);
        if (selected == null && connection.options().containsKey(ConnectionOption.SERVER)) {
            throw new CommandExitException(ExitCode.USAGE, """
                    `--server` cannot be used for both mirrored clusters

                    The addresses come from the topology. To work on one cluster, add `--in-site`.""");
        }
        var snapshots = new TreeMap<SiteName, ClusterSnapshot>();
        for (SiteName site : selected == null ? topology.sites() : List.of(new SiteName(selected))) {
            SiteView view = SiteView.ofServers(site);
            try (var source =
                    new LiveSource(connection.forSite(site), console.withSiteView(view), topology.resolve(view))) {
                snapshots.put(site, source.observe());
            }
        }
        return new SiteSnapshots(snapshots);
    }
}
