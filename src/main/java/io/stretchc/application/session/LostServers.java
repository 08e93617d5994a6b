package io.stretchc.application.session;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.Greeting;
import io.stretchc.nats.Greetings;
import io.stretchc.nats.Logins;
import io.stretchc.recovery.plan.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks servers at their own addresses whether they run. A site that is cut off from the others answers there, but not
 * through the cluster; while it runs, clients that reach it may still be acknowledged.
 */
public final class LostServers {
    private final List<Place> places;
    private final Greetings known;

    private record Place(String url, ServerName server, SiteName site) {}

    /**
     * Begins to ask, so that the wait for a dead site passes while the cluster is observed.
     *
     * @param logins with which the cluster is observed; the servers there may name further addresses
     */
    public LostServers(LiveTopology topology, Logins logins) {
        this.places = places(topology);
        var urls = new TreeSet<String>();
        places.forEach(p -> urls.add(p.url()));
        urls.addAll(logins.system().urls());
        this.known = Greetings.at(List.copyOf(urls));
    }

    /**
     * Returns why a plan must not be carried out, and what to do; empty when none of the servers answers that it treats as
     * lost.
     *
     * @param seen the servers that answer through the cluster, which are judged there
     */
    public Optional<String> refusal(Plan plan, ClusterSnapshot seen) {
        SortedSet<SiteName> sites = plan.steps().stream()
                .flatMap(s -> s.action().lost().stream())
                .collect(Collectors.toCollection(TreeSet::new));
        List<Place> lost = places.stream().filter(p -> sites.contains(p.site())).toList();
        if (lost.isEmpty()) {
            return Optional.empty();
        }
        var answering = new ArrayList<String>();
        var hanging = new ArrayList<String>();
        for (Greeting greeting : greetings()) {
            greeting.speaker()
                    .filter(s -> s.cluster().equals(plan.cluster()))
                    .filter(s -> lost.stream().anyMatch(p -> p.server().text().equals(s.name())))
                    .filter(s -> seen.servers().stream()
                            .noneMatch(known -> known.now().id().equals(s.id())))
                    .ifPresent(s -> answering.add(Messages.of(s.name()) + " at " + greeting.place()));
            lost.stream() // a replacement has the address of the server that it replaces
                    .filter(p -> greeting.hangs() && p.url().equals(greeting.url()))
                    .findFirst()
                    .ifPresent(p -> hanging.add(Messages.of(p.server()) + " at " + greeting.place()));
        }
        if (answering.isEmpty() && hanging.isEmpty()) {
            return Optional.empty();
        }
        String here = answering.isEmpty() ? "" : " These answer: " + String.join(", ", answering) + ".";
        String silent = hanging.isEmpty() ? "" : Messages.text("""
                These accept connections, but send nothing, as suspended servers do:
                %s.""", String.join(", ", hanging));
        return Optional.of(Messages.text("""
                The site %s was called lost, but its servers are not stopped.%s%s Clients that reach the site may still
                write there, and these messages would be lost. If the site is to be given up, stop its servers first.
                Otherwise restore the connection between the sites; nothing needs to be forced
                then.""", sites, here, silent.isEmpty() ? "" : " " + silent));
    }

    /** The greetings at all addresses, and at those where the servers that answer send clients. */
    private List<Greeting> greetings() {
        var asked = new TreeSet<String>();
        List<Greeting> heard = known.all();
        heard.forEach(g -> asked.add(bare(g.url())));
        List<String> named = heard.stream()
                .flatMap(g -> g.others().stream())
                .filter(u -> asked.add(bare(u)))
                .toList();
        return Stream.concat(heard.stream(), Greetings.at(named).all().stream()).toList();
    }

    private static String bare(String url) {
        return url.replaceFirst("^.*://", "");
    }

    /** The addresses of the servers: in a lab, those of the lab. */
    private static List<Place> places(LiveTopology topology) {
        var places = new ArrayList<Place>();
        if (topology.localCluster().isPresent()) {
            for (LocalServer server : topology.localCluster().get().servers()) {
                if (server.role() != Role.STAND_IN && server.site() != null) {
                    places.add(new Place(server.url(), server.name(), server.site()));
                }
            }
            return places;
        }
        for (ServerModel server : topology.topology().backbone().servers()) {
            if (server.declared() && server.site() != null) {
                places.add(new Place(topology.topology().backbone().url(server), server.name(), server.site()));
            }
        }
        return places;
    }
}
