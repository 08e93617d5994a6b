package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;

/** A change of the routes that would partition the servers. */
public sealed interface RouteWarning extends Warning {
    @Override
    default Kind kind() {
        return Kind.ROUTES;
    }

    /** Says for each change that {@link IntermediateStages} knows why they are impossible here. */
    static List<Warning> withoutStages(List<Warning> obstacles, String cause) {
        return obstacles.stream()
                .map(obstacle -> obstacle instanceof HasStages change ? new StagesImpossible(change, cause) : obstacle)
                .toList();
    }

    /** A change that a plan makes through intermediate configurations. Its text is for the cases in which none can. */
    sealed interface HasStages extends RouteWarning {}

    /** The intermediate configurations of a change cannot be derived. */
    record StagesImpossible(HasStages change, String cause) implements RouteWarning {
        @Override
        public String text() {
            return change.text() + " No plan has these stages, because " + cause + ".";
        }
    }

    /** The plan has intermediate configurations. */
    record StagesNeeded(List<IntermediateStages.Stage> stages) implements RouteWarning {
        @Override
        public String text() {
            var text = new StringBuilder("The plan changes the servers in " + (stages.size() + 1) + " stages:");
            for (int i = 0; i < stages.size(); i++) {
                IntermediateStages.Stage stage = stages.get(i);
                text.append(Messages.format(
                        " %s. %s %s;",
                        i + 1,
                        Messages.formatCount(stage.servers().size(), "server"),
                        stage.configuration().describe()));
            }
            text.append(" ").append(stages.size() + 1).append(". the topology as declared.");
            return text.toString();
        }
    }

    /** The credentials of the routes are replaced in one step. */
    record RouteCredentialsChanged() implements HasStages {
        @Override
        public String text() {
            return Messages.joinLines("""
                    The route credentials cannot be changed in one step. The first server with the new credentials
                    would be partitioned from the others.""");
        }
    }

    /** Route authorization is added or removed, while the servers list only seed routes. */
    record RouteAuthorizationWithSeeds() implements HasStages {
        @Override
        public String text() {
            return Messages.joinLines("""
                    Route authorization cannot be added or removed in one step with seed routes, or while servers join or
                    leave. A server would be partitioned, because only servers that have the credentials can open a route
                    to one that requires them.""");
        }
    }

    /** The CA and the certificates of the routes are replaced in one step. */
    record RouteCertificatesChanged() implements HasStages {
        @Override
        public String text() {
            return Messages.joinLines("""
                    The CA and the certificates of the routes cannot be changed in one step. Updated servers and the
                    others would reject each other's connections.""");
        }
    }

    /** The CA and the certificates of the gateways are replaced in one step. */
    record GatewayCertificatesChanged() implements HasStages {
        @Override
        public String text() {
            return Messages.joinLines("""
                    The CA and the certificates of the gateways cannot be changed in one step. Updated servers and those of
                    the other clusters would reject each other's connections.""");
        }
    }

    /** TLS of the routes is switched on or off while servers restart. */
    record RouteTlsSwitched() implements HasStages {
        @Override
        public String text() {
            return Messages.joinLines("""
                    Route TLS cannot be turned on or off in a change that also restarts servers. A restarted server
                    would be partitioned from the others. Apply the change of `tls` on its own first: it only needs
                    a reload, which keeps the routes open.""");
        }
    }

    /** Other settings of the routes change while servers restart, although only a reload keeps them connected. */
    record ReloadNeededFirst(List<String> settings) implements RouteWarning {
        @Override
        public String text() {
            return Messages.format("""
                    %s cannot be changed in a change that also restarts servers. A restarted server would be partitioned
                    from the others. Apply that on its own first: it only needs a reload.""", settings);
        }
    }

    /** These servers get new route addresses, and so do all that they list. */
    record RouteAddressesChanged(List<ServerName> servers) implements HasStages {
        @Override
        public String text() {
            return Messages.format("""
                    The route addresses of %s cannot be changed in one step. The first restarted server would be
                    partitioned, because it lists only addresses on which nobody listens yet. Apply two separate changes:
                    first keep the old address of one server in each cluster, then change that one. With seed routes,
                    apply `routes.mode: full_mesh` before.""", Messages.quoteAfterNoun("server", servers));
        }
    }

    /** Servers with the old and the new values of these settings do not work together, and no stages avoid that. */
    record OutageNeeded(List<String> settings) implements RouteWarning {
        @Override
        public String text() {
            return Messages.format("""
                    %s cannot be changed one server at a time. Updated servers would not work with the others, and
                    streams would become unavailable. Plan an outage, which empties memory streams: stop all servers,
                    and start them with their compiled configurations.""", settings);
        }
    }

    /** The credentials or the TLS of the gateways between running clusters change in a way that both ends must share. */
    record GatewaySecurityChanged(List<String> settings) implements RouteWarning {
        @Override
        public String text() {
            return Messages.format("""
                    %s cannot be changed one server at a time. Updated servers and those of the other clusters would
                    reject each other's gateways, and the meta group could lose its quorum. Plan an outage: stop all
                    servers, and start them with their compiled configurations.""", settings);
        }
    }
}
