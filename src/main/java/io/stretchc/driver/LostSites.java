package io.stretchc.driver;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.HostState;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rule by which survivors restart while a lost site is away. A server waits after a boot because another site may have
 * failed over from its own. A site that was declared lost cannot have done so: no plan that knows of the loss starts a
 * server there before every survivor has recorded its return. So a boot check needs no answer from a site that is lost
 * according to its own record.
 *
 * <p>The loss and the return of a site are entries in the record of lost servers, under names that no server can have.
 * Both only grow, so an outdated record cannot undo a newer one.
 */
public record LostSites(ClusterModel cluster) {
    /** The shell functions {@code is_site_lost} and {@code read_epoch}. */
    public static final String SHELL_FUNCTIONS = PackagedText.read("driver/lost-sites.sh");

    /**
     * What must be recorded before a server starts.
     *
     * @param entries the returns of sites, with their epochs
     */
    public record Returns(SortedSet<String> hosts, SortedMap<String, Long> entries) {}

    /** Returns the name of a site for the shell functions. */
    public static String identifierOf(SiteName site) {
        return ServerLocation.toIdentifier(site.text());
    }

    /** Returns the name under which the loss of a site is recorded. */
    public static String lossOf(SiteName site) {
        return "site@" + identifierOf(site);
    }

    private static String returnOf(SiteName site) {
        return "return@" + identifierOf(site);
    }

    /** Returns whether an entry of the record is about a site, and not about a server. */
    public static boolean isAboutSite(String entry) {
        return entry.contains("@");
    }

    /** Returns the sites that have no regular server left if these are lost. */
    public List<SiteName> findLostWith(List<ServerLocation> lost, HostInventory inventory) {
        if (sites().count() == 1) {
            return List.of(); // Only another site can outlast this one.
        }
        return sites().filter(site -> regularServers()
                        .filter(server -> site.equals(server.declaredSite()))
                        .allMatch(server -> generationsOf(server)
                                .anyMatch(generation -> lost.stream().anyMatch(generation::isSameInstance))))
                .filter(site -> !hasOtherGeneration(site, lost, inventory))
                .toList();
    }

    /** Old names can be declared lost while their replacements serve. */
    private static boolean hasOtherGeneration(SiteName site, List<ServerLocation> lost, HostInventory inventory) {
        return inventory
                .servers()
                .filter(server -> server.site().equals(site) && server.isInService())
                .map(InstalledServer::location)
                .filter(server -> !server.role().votesOnly() && !inventory.isLost(server))
                .anyMatch(server -> lost.stream().noneMatch(server::isSameInstance));
    }

    /**
     * Returns what must be recorded before a server starts. Its own host may have missed returns while it was down.
     *
     * @throws HostException if it is the first server of a lost site, and a survivor cannot learn of the return
     */
    public Returns findReturns(ServerModel starting, HostInventory inventory) throws HostException {
        var hosts = new TreeSet<String>();
        var entries = new TreeMap<String, Long>();
        Map<String, Long> ownRecord = Optional.ofNullable(inventory.hosts().get(starting.host()))
                .map(HostState::lossEpochs)
                .orElse(Map.of());
        for (SiteName site : sites().toList()) {
            long returned = latestEpoch(returnOf(site), inventory);
            if (site.equals(starting.declaredSite())
                    && !starting.role().votesOnly()
                    && (awaitsFirstStart(site, inventory) || mayBeLostUnnoticed(site, inventory))) {
                hosts.addAll(findSurvivingHosts(site, inventory));
                hosts.add(starting.host());
                entries.put(returnOf(site), latestEpoch(lossOf(site), inventory));
            } else if (returned > ownRecord.getOrDefault(returnOf(site), 0L)) {
                hosts.add(starting.host());
                entries.put(returnOf(site), returned);
            }
        }
        return new Returns(hosts, entries);
    }

    /** A recorded return would not tell: the run that recorded it may have ended before it had reached every host. */
    private static boolean awaitsFirstStart(SiteName site, HostInventory inventory) {
        long latestStart = inventory
                .servers()
                .filter(server ->
                        server.site().equals(site) && !server.location().role().votesOnly())
                .mapToLong(InstalledServer::epoch)
                .reduce(0, Math::max);
        return latestEpoch(lossOf(site), inventory) > latestStart;
    }

    /** Only the other sites are sure to have the record of a loss. */
    private boolean mayBeLostUnnoticed(SiteName site, HostInventory inventory) {
        List<ServerModel> others = regularServers()
                .filter(server -> !site.equals(server.declaredSite()))
                .toList();
        return !others.isEmpty()
                && others.stream().map(ServerModel::host).noneMatch(inventory::isInspected)
                && inventory.servers().noneMatch(server -> server.site().equals(site) && server.isInService());
    }

    /** Includes the hosts of standby servers that can be reached. Nothing starts on the word of a standby server. */
    private Set<String> findSurvivingHosts(SiteName returning, HostInventory inventory) throws HostException {
        var hosts = new TreeSet<String>();
        for (ServerModel server : regularServers().toList()) {
            if (returning.equals(server.declaredSite()) || isDeclaredLost(server, inventory)) {
                continue;
            }
            if (!inventory.isInspected(server.host())) {
                throw new HostException(Messages.format("""
                        Site `%s` cannot start yet: `%s` is unreachable, so server `%s` could keep restarting as if that
                        site were lost. Make it reachable and apply again, or declare the server lost with `--lost`.""", returning, server.host(), server.name()));
            }
            hosts.add(server.host());
        }
        inventory
                .servers()
                .filter(server -> server.isInService() && !inventory.isLost(server.location()))
                .filter(server -> !server.site().equals(returning) && !isLost(server.site(), inventory))
                .forEach(server -> hosts.add(server.location().host()));
        return hosts;
    }

    /** A server that was lost with its site counts only until that site has returned. */
    private boolean isDeclaredLost(ServerModel server, HostInventory inventory) {
        long returned = latestEpoch(returnOf(Objects.requireNonNull(server.declaredSite())), inventory);
        return generationsOf(server)
                .anyMatch(generation ->
                        inventory.isLost(generation) && latestEpoch(generation.instance(), inventory) > returned);
    }

    /** Returns whether a site was declared lost, and has not returned. */
    public static boolean isLost(SiteName site, HostInventory inventory) {
        return latestEpoch(lossOf(site), inventory) > latestEpoch(returnOf(site), inventory);
    }

    private static long latestEpoch(String name, HostInventory inventory) {
        return inventory.hosts().values().stream()
                .mapToLong(host -> host.lossEpochs().getOrDefault(name, 0L))
                .reduce(0, Math::max);
    }

    private Stream<ServerLocation> generationsOf(ServerModel server) {
        return Stream.concat(
                        Stream.of(server), cluster.replacementsOf(server.name().text()).stream())
                .map(ServerLocation::of);
    }

    private Stream<SiteName> sites() {
        return regularServers()
                .flatMap(server -> Stream.ofNullable(server.declaredSite()))
                .distinct();
    }

    private Stream<ServerModel> regularServers() {
        return cluster.all().filter(server -> server.isDeclared() && server.role() == Role.SERVER);
    }
}
