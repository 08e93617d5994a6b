package io.stretchc.application.boot;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveSource;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.Evidence;
import io.stretchc.cluster.status.partition.BootCheck.Decision;
import io.stretchc.cluster.status.partition.BootCheck.Outcome;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SiteState;
import java.util.Optional;

/** Asks the other one of two mirrored clusters whether it has failed over from the site of a server. */
record OtherSiteCheck(Console console, Connection connection, MirroredTopology topology, SiteName site) {
    /**
     * Returns empty if the other site has no objection, or is unreachable. The server's own cluster then decides: it
     * lets a server start only if its site is running already.
     */
    Optional<Decision> findObjection() throws QueryFault, CredentialsException {
        SiteName other = topology.otherSite(site);
        SiteView view = SiteView.ofServers(other);
        ClusterSnapshot snapshot;
        try (var live = new LiveSource(connection.forSite(other), console.withSiteView(view), topology.resolve(view))) {
            snapshot = live.survey().snapshot();
        } catch (QueryFault e) {
            if (e.reason() == QueryFault.Reason.UNREACHABLE) {
                return Optional.empty();
            }
            throw e;
        }
        if (!other.text().equals(snapshot.domain())) {
            return Optional.of(new Decision(Outcome.WAIT, Messages.format("""
                    Site `%s` cannot be asked whether it has taken over: the addresses lead to cluster `%s`. Omit
                    `--server` and `NATS_URL`, so that those of the topology are used.""", other, snapshot.cluster())));
        }
        return SiteState.of(other, snapshot)
                .roles()
                .filter(roles -> roles.isStandbyLost() && roles.primary().equals(other))
                .map(roles -> new Decision(
                        Outcome.FENCED,
                        Messages.format(
                                "Site `%s` was declared lost, and site `%s` is the primary. Its streams would accept writes in both.",
                                site, other)))
                .or(() -> new Evidence(snapshot)
                        .ofConnectedServers()
                        .unknownReason()
                        .map(reason -> new Decision(
                                Outcome.WAIT,
                                Messages.format("Site `%s` may have taken over:", other) + " " + reason + ".")));
    }
}
