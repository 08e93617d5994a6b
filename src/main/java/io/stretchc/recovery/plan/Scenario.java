package io.stretchc.recovery.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import io.stretchc.platform.json.WireNames;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.NameLists;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a plan is to achieve. A scenario is stored in the plan file, so that {@code apply} can create the plan again and
 * detect that it is stale. {@link Planner} has one method for each kind.
 */
public sealed interface Scenario {
    /** Returns a headline such as {@code Fail over from site us (permanently lost)}. Names are not escaped. */
    String title();

    /** Returns the headline with other words for the {@link #site}, which may be the name of a single server. */
    default String titleFor(String scope) {
        return title();
    }

    /** Returns the name of this kind of scenario on the command line and in files. */
    default String word() {
        return WireNames.kindOf(getClass());
    }

    /** Returns the arguments of {@code stretchc plan} that request this scenario, without the topology. */
    default List<String> words() {
        var words = new ArrayList<>(List.of(word()));
        words.addAll(options());
        SiteName site = site();
        if (site != null) {
            words.addAll(List.of(lost() == null ? "--site" : "--lost", site.text()));
        }
        servers().forEach(s -> words.add(s.text()));
        return words;
    }

    /** Returns the options within {@link #words}, except for the one that names the site. */
    default List<String> options() {
        return List.of();
    }

    /** Returns the site that the scenario is about; null if it is about servers, streams or the entire cluster. */
    default @Nullable SiteName site() {
        return null;
    }

    /** Returns the servers that the operator named, in order; empty if the scenario takes none. */
    default List<ServerName> servers() {
        return List.of();
    }

    /** Returns the servers that leave the cluster, as the previous topology declared them. */
    default List<Former> former() {
        return List.of();
    }

    /** The old and new values of settings that change, besides those in {@link #observed}. */
    default List<ConfigurationChange> configurationChanges() {
        return List.of();
    }

    /** The configurations that servers must still run when the plan replaces them. */
    default List<ObservedConfiguration> observed() {
        return List.of();
    }

    /** Returns the site that the cluster fails over from, permanently or temporarily; null for other scenarios. */
    default @Nullable SiteName lost() {
        return null;
    }

    /** Returns whether the plan treats the lost servers as permanently lost. */
    default boolean assumesPermanentLoss() {
        return false;
    }

    /** Returns whether this is a permanent failover from a site. */
    default boolean recovers() {
        return lost() != null && assumesPermanentLoss();
    }

    /** Returns whether returning servers start with their old stores. */
    default boolean keepStores() {
        return false;
    }

    /** Returns whether the servers get another topology than the one that they run. */
    default boolean changesTopology() {
        return false;
    }

    /** Returns whether a part of the cluster stays as it is, whatever the topology declares. */
    default boolean partial() {
        return false;
    }

    /** Returns whether all servers and streams get their declared settings. */
    default boolean changesEntireTopology() {
        return changesTopology() && !partial();
    }

    /** Returns the servers that the plan drains, so that they can be stopped afterwards. */
    default List<ServerName> relieved() {
        return List.of();
    }

    /** Returns whether the plan comes from the state of the hosts, and may begin while no server runs. */
    default boolean isPlannedFromHosts() {
        return false;
    }

    /** Returns whether every step only evens out the load, so that none is needed for the plan to be safe. */
    default boolean onlyRebalances() {
        return false;
    }

    /** Returns whether the plan creates the cluster on empty hosts. */
    default boolean isFirstDeployment() {
        return false;
    }

    /** Returns whether the plan starts servers of a mirrored site so that clients cannot publish to its streams. */
    default boolean deniesWrites() {
        return false;
    }

    /** Calls the visitor's method for this kind of scenario. */
    <R> R accept(Visitor<R> visitor);

    /** Returns the site or the servers that the scenario is about, for display; empty if it has neither. */
    default String subject() {
        SiteName site = site();
        return site != null
                ? site.text()
                : servers().stream().map(ServerName::text).collect(Collectors.joining(", "));
    }

    /** Permanent failover from a site: restores the quorum, removes its members and moves streams to the survivors. */
    @JsonTypeName("recover")
    record Recover(@JsonProperty("site") SiteName site) implements Scenario {
        @Override
        public boolean assumesPermanentLoss() {
            return true;
        }

        @Override
        public SiteName lost() {
            return site;
        }

        @Override
        public String title() {
            return titleFor(NameLists.describeScope(site));
        }

        @Override
        public String titleFor(String scope) {
            return "Fail over from " + scope + " (permanently lost)";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.recover(this);
        }
    }

    /** Temporary failover from a site: restores the quorum, but removes no server and moves no stream. */
    @JsonTypeName("bridge")
    record Bridge(@JsonProperty("site") SiteName site) implements Scenario {
        @Override
        public SiteName lost() {
            return site;
        }

        @Override
        public String title() {
            return titleFor(NameLists.describeScope(site));
        }

        @Override
        public String titleFor(String scope) {
            return "Temporary failover from " + scope;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.bridge(this);
        }
    }

    /**
     * Failback of a site that was declared lost: it rejoins empty, and its streams and leaders move back.
     *
     * @param sameNames whether it rejoins under its old, removed names instead of new ones
     */
    @JsonTypeName("restore")
    record Restore(
            @JsonProperty("site") SiteName site,

            @JsonProperty("same_names") @Stored(optional = true)
            boolean sameNames) implements Scenario {
        /** A restore under new names. */
        public Restore(SiteName site) {
            this(site, false);
        }

        @Override
        public List<String> options() {
            return sameNames ? List.of("--same-names") : List.of();
        }

        @Override
        public String title() {
            return titleFor(NameLists.describeScope(site));
        }

        @Override
        public String titleFor(String scope) {
            return sameNames
                    ? "Rebuild " + scope + " with the original server names"
                    : "Fail back: rebuild " + scope + " with new server names";
        }

        /**
         * True under new names: the former servers do not come back. Under the old names, new servers take their
         * places.
         */
        @Override
        public boolean assumesPermanentLoss() {
            return !sameNames;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.restore(this);
        }
    }

    /** Failback after a {@link Bridge}: the site rejoins with its data, and the arbiters are removed. */
    @JsonTypeName("return")
    record Return(@JsonProperty("site") SiteName site) implements Scenario {
        @Override
        public boolean keepStores() {
            return true;
        }

        @Override
        public String title() {
            return titleFor(NameLists.describeScope(site));
        }

        @Override
        public String titleFor(String scope) {
            return "Rejoin " + scope + " with existing data";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.bringBack(this);
        }
    }

    /**
     * Servers that were removed become members again, under their own names.
     *
     * @param keepStores whether they start with their old stores; otherwise with empty ones
     */
    @JsonTypeName("readmit")
    record Readmit(
            @JsonProperty("servers") List<ServerName> servers,
            @JsonProperty("keep_stores") boolean keepStores) implements Scenario {
        @Override
        public List<String> options() {
            return keepStores ? List.of("--keep-stores") : List.of();
        }

        @Override
        public String title() {
            return "Rejoin " + NameLists.joinAll(servers) + " to the meta group"
                    + (keepStores ? " (existing data)" : " (empty store)");
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.readmit(this);
        }
    }

    /**
     * Another server takes over from one that is permanently lost.
     *
     * @param server the lost server
     * @param by its successor; null to use a declared replacement
     */
    @JsonTypeName("replace")
    record Replace(
            @JsonProperty("server") ServerName server,

            @JsonProperty("by") @Stored(optional = true) @Nullable
            ServerName by)
            implements Scenario {
        @Override
        public List<ServerName> servers() {
            return List.of(server);
        }

        @Override
        public List<String> options() {
            return by == null ? List.of() : List.of("--by", by.text());
        }

        @Override
        public String title() {
            return "Replace server " + server + (by == null ? "" : " with " + by) + " (permanently lost)";
        }

        @Override
        public boolean assumesPermanentLoss() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.replace(this);
        }
    }

    /**
     * Removes the peers and processes that the topology does not declare.
     *
     * @param former those that still run, as the previous topology declared them
     */
    @JsonTypeName("purge")
    record Purge(
            @JsonProperty("former") @Stored(optional = true) List<Former> former) implements Scenario {
        /** A purge that only knows the servers of the topology. */
        public Purge() {
            this(List.of());
        }

        @Override
        public String title() {
            return "Remove stale peers";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.purge(this);
        }
    }

    /**
     * Gives streams with unreachable peers new replicas on other servers, or undoes that.
     *
     * @param streams the selected streams; empty for all
     * @param undo whether the streams move back to their declared placement
     */
    @JsonTypeName("fallback")
    record Fallback(
            @JsonProperty("streams") @Stored(mayBeEmpty = true)
            List<StreamId> streams,

            @JsonProperty("undo") boolean undo)
            implements Scenario {
        @Override
        public List<String> options() {
            var options = new ArrayList<String>(undo ? List.of("--undo") : List.of());
            streams.forEach(s -> options.addAll(List.of("--stream", s.path())));
            return options;
        }

        @Override
        public String title() {
            return undo
                    ? "Move streams back from their fallback placement"
                    : "Re-replicate under-replicated streams on other servers";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.fallback(this);
        }
    }

    /** Moves streams back to their declared placement, and leaders to their preferred sites. */
    @JsonTypeName("home")
    record Home() implements Scenario {
        @Override
        public String title() {
            return "Move streams and leaders to their preferred placement";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.home(this);
        }
    }

    /** Spreads replicas over sites and servers, and leaders over the servers that they prefer. */
    @JsonTypeName("rebalance")
    record Rebalance() implements Scenario {
        @Override
        public List<String> words() {
            return List.of("--rebalance");
        }

        @Override
        public String title() {
            return "Rebalance replicas and leaders";
        }

        @Override
        public boolean onlyRebalances() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.rebalance(this);
        }
    }

    /** Rebuilds the replicas that lack messages which another has, and restarts those that have stopped. */
    @JsonTypeName("refill")
    record Refill() implements Scenario {
        @Override
        public String title() {
            return "Rebuild streams from their most complete replica";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.refill(this);
        }
    }

    /**
     * A rolling upgrade of all servers.
     *
     * @param to the version of nats-server to install
     * @param direct whether to skip an intermediate version by setting a feature flag
     * @param removesFlag whether this is the stage after such an upgrade, which restarts all servers without the flag
     */
    @JsonTypeName("upgrade")
    record Upgrade(
            @JsonProperty("to") ServerVersion to,
            @JsonProperty("direct") @Stored(optional = true) boolean direct,

            @JsonProperty("removes_flag") @Stored(optional = true)
            boolean removesFlag)
            implements Scenario {
        /** Creates the stage that installs the version. */
        public Upgrade(ServerVersion to, boolean direct) {
            this(to, direct, /* removesFlag= */ false);
        }

        @Override
        public List<String> options() {
            return direct ? List.of("--direct", "--to", to.toString()) : List.of("--to", to.toString());
        }

        @Override
        public String title() {
            return removesFlag
                    ? "Remove the feature flag of the direct upgrade"
                    : Messages.format("Rolling upgrade to nats-server %s", to);
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.upgrade(this);
        }
    }

    /**
     * The cluster becomes what the topology declares: servers join, change and leave, and streams change.
     *
     * @param reload servers that get a new configuration by a reload
     * @param restart servers that get a new configuration by a restart
     * @param reroute servers that get another list of routes by a reload, after all other changes of servers
     * @param settings the names of the server settings that change
     * @param onlyServers the servers that change; with no such server and stream, all of them do
     * @param onlyStreams the streams that change, besides those that the servers need to be changed
     * @param former the servers that leave, as the topology before declared them
     * @param observed what the servers that get a new configuration ran when the plan was created
     * @param droppedSettings the settings of streams that only the previous topology declared
     * @param configurationChanges the values of the changed settings that are not in {@code observed}
     * @param lostServers the declared servers that a failover has removed, or replaced with stand-ins; they stay away
     * @param reboot the servers whose hosts reboot
     * @param storeChange null unless servers of {@code restart} lose their stores
     */
    @JsonTypeName("converge")
    record Converge(
            @JsonProperty("reload") @Stored(mayBeEmpty = true)
            List<ServerName> reload,

            @JsonProperty("restart") @Stored(mayBeEmpty = true)
            List<ServerName> restart,

            @JsonProperty("reroute") @Stored(optional = true)
            List<ServerName> reroute,

            @JsonProperty("only_servers") @Stored(optional = true)
            List<ServerName> onlyServers,

            @JsonProperty("only_streams") @Stored(optional = true)
            List<StreamId> onlyStreams,

            @JsonProperty("former") @Stored(optional = true) List<Former> former,

            @JsonProperty("settings") @Stored(optional = true)
            List<String> settings,

            @JsonProperty("observed") @Stored(optional = true)
            List<ObservedConfiguration> observed,

            @JsonProperty("dropped_settings") @Stored(optional = true)
            List<DroppedSettings> droppedSettings,

            @JsonProperty("configuration_changes") @Stored(optional = true)
            List<ConfigurationChange> configurationChanges,

            @JsonProperty("lost_servers") @Stored(optional = true)
            List<ServerName> lostServers,

            @JsonProperty("reboot") @Stored(optional = true) List<ServerName> reboot,

            @JsonProperty("store_change") @Stored(optional = true) @Nullable
            StoreChange storeChange)
            implements Scenario {
        /** Stands in {@link #settings} for all settings of accounts, which all servers share. */
        public static final String ACCOUNTS = "accounts";

        /** Creates the change of a cluster that is not failed over. */
        public Converge(
                List<ServerName> reload,
                List<ServerName> restart,
                List<ServerName> reroute,
                List<ServerName> onlyServers,
                List<StreamId> onlyStreams,
                List<Former> former,
                List<String> settings,
                List<ObservedConfiguration> observed,
                List<DroppedSettings> droppedSettings,
                List<ConfigurationChange> configurationChanges) {
            this(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    configurationChanges,
                    List.of(),
                    List.of(),
                    null);
        }

        /** Creates a change without the values of its settings. */
        public Converge(
                List<ServerName> reload,
                List<ServerName> restart,
                List<ServerName> reroute,
                List<ServerName> onlyServers,
                List<StreamId> onlyStreams,
                List<Former> former,
                List<String> settings,
                List<ObservedConfiguration> observed,
                List<DroppedSettings> droppedSettings) {
            this(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    List.of());
        }

        /** Creates a change that replaces the configurations of its servers without checking what they run. */
        public Converge(
                List<ServerName> reload,
                List<ServerName> restart,
                List<ServerName> reroute,
                List<ServerName> onlyServers,
                List<StreamId> onlyStreams,
                List<Former> former,
                List<String> settings) {
            this(reload, restart, reroute, onlyServers, onlyStreams, former, settings, List.of(), List.of());
        }

        /** Returns this change with the precondition that its servers still run these configurations. */
        public Converge expecting(List<ObservedConfiguration> configurations) {
            return new Converge(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    configurations,
                    droppedSettings,
                    configurationChanges,
                    lostServers,
                    reboot,
                    storeChange);
        }

        /** Returns this change extended by resetting these stream settings to their defaults. */
        public Converge dropping(List<DroppedSettings> dropped) {
            return new Converge(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    dropped,
                    configurationChanges,
                    lostServers,
                    reboot,
                    storeChange);
        }

        /** Returns this change with the old and new values of its settings. */
        public Converge withConfigurationChanges(List<ConfigurationChange> changes) {
            return new Converge(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    changes,
                    lostServers,
                    reboot,
                    storeChange);
        }

        /** Returns this change for a cluster that has failed over from these servers. */
        public Converge withLostServers(List<ServerName> lost) {
            return new Converge(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    configurationChanges,
                    lost,
                    reboot,
                    storeChange);
        }

        /** Returns only the changes of configurations, with a restart for a server that cannot reload. */
        public Converge limitedToServers(ServerName unreachable) {
            Predicate<ServerName> isOther = server -> !server.equals(unreachable);
            return new Converge(
                    reload.stream().filter(isOther).toList(),
                    Stream.concat(restart.stream(), Stream.of(unreachable))
                            .distinct()
                            .sorted()
                            .toList(),
                    reroute.stream().filter(isOther).toList(),
                    Stream.of(reload, restart, reroute)
                            .flatMap(List::stream)
                            .sorted()
                            .toList(),
                    List.of(),
                    List.of(),
                    settings,
                    observed,
                    List.of(),
                    configurationChanges,
                    lostServers,
                    List.of(),
                    storeChange);
        }

        /** Returns this change with servers that restart empty. */
        public Converge with(@Nullable StoreChange change) {
            return new Converge(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    configurationChanges,
                    lostServers,
                    reboot,
                    change);
        }

        /** Returns this change followed by a reboot of the hosts of these servers. */
        public Converge rebooting(List<ServerName> servers) {
            return new Converge(
                    reload,
                    restart,
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    configurationChanges,
                    lostServers,
                    servers,
                    storeChange);
        }

        /** Returns this change with a restart for those of the given servers that would reload. */
        public Converge restartingInsteadOfReloading(Collection<ServerName> servers) {
            return new Converge(
                    reload.stream().filter(server -> !servers.contains(server)).toList(),
                    Stream.concat(restart.stream(), reload.stream().filter(servers::contains))
                            .toList(),
                    reroute,
                    onlyServers,
                    onlyStreams,
                    former,
                    settings,
                    observed,
                    droppedSettings,
                    configurationChanges,
                    lostServers,
                    reboot,
                    storeChange);
        }

        /** The servers that get a new configuration. */
        public List<ServerName> reconfigured() {
            return Stream.of(reload, restart, reroute).flatMap(List::stream).toList();
        }

        @Override
        public boolean partial() {
            return !onlyServers.isEmpty() || !onlyStreams.isEmpty();
        }

        /** Returns whether this server may change. */
        public boolean changes(ServerName server) {
            return !partial() || onlyServers.contains(server);
        }

        /** Returns whether this stream changes in any case. */
        public boolean changes(StreamId stream) {
            return !partial() || onlyStreams.contains(stream);
        }

        @Override
        public List<String> options() {
            var options = new ArrayList<String>();
            onlyServers.forEach(s -> options.addAll(List.of("--target", s.text())));
            onlyStreams.forEach(s -> options.addAll(List.of("--target", s.path())));
            return options;
        }

        @Override
        public String title() {
            return partial()
                    ? "Apply the topology to selected servers and streams"
                    : "Apply the topology to the cluster";
        }

        @Override
        public boolean changesTopology() {
            return true;
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.converge(this);
        }
    }

    /** Drains servers, so that they can be stopped together. */
    @JsonTypeName("evacuate")
    record Evacuate(@JsonProperty("servers") List<ServerName> servers) implements Scenario {
        @Override
        public List<ServerName> relieved() {
            return servers;
        }

        @Override
        public String title() {
            return Messages.format("Drain %s for maintenance", NameLists.joinAll(servers));
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.evacuate(this);
        }
    }

    /**
     * Starts servers whose hosts were inspected: for the first time, or with their stores after an outage.
     *
     * @param site the servers that stay down, on the operator's word; null if all hosts were inspected
     * @param deniesWrites whether the servers first get a configuration with which clients cannot publish to streams
     */
    @JsonTypeName("start")
    record Start(
            @JsonProperty("servers") List<ServerLocation> locations,

            @JsonProperty("first_deployment") @Stored(optional = true)
            boolean isFirstDeployment,

            @JsonProperty("without") @Stored(optional = true) @Nullable
            SiteName site,

            @JsonProperty("denies_writes") @Stored(optional = true)
            boolean deniesWrites)
            implements Scenario {
        /** Creates a start that denies no writes. */
        public Start(List<ServerLocation> locations, boolean isFirstDeployment, @Nullable SiteName site) {
            this(locations, isFirstDeployment, site, /* deniesWrites= */ false);
        }

        @Override
        public boolean isPlannedFromHosts() {
            return true;
        }

        @Override
        public String title() {
            return isFirstDeployment
                    ? "Deploy a new cluster"
                    : "Start " + Messages.formatCount(locations.size(), "stopped server") + describeDenial();
        }

        private String describeDenial() {
            return deniesWrites ? ", with writes denied" : "";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.start(this);
        }
    }

    /** Prepares or fences servers on their hosts, and sends no request to the cluster. */
    @JsonTypeName("update_hosts")
    record UpdateHosts() implements Scenario {
        @Override
        public boolean isPlannedFromHosts() {
            return true;
        }

        @Override
        public String title() {
            return "Prepare or fence servers";
        }

        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.updateHosts(this);
        }
    }

    /**
     * A server that leaves, as the topology before declared it.
     *
     * @param configuration the text of its configuration
     */
    record Former(
            @JsonProperty("server") ServerName server,
            @JsonProperty("role") Role role,
            @JsonProperty("site") SiteName site,
            @JsonProperty("host") String host,

            @JsonProperty("store_dir") @Stored(mayBeEmpty = true)
            String storeDir,

            @JsonProperty("configuration") String configuration) {}

    /** A method for each kind of scenario. */
    interface Visitor<R> {
        R recover(Recover scenario);

        R bridge(Bridge scenario);

        R restore(Restore scenario);

        R bringBack(Return scenario);

        R readmit(Readmit scenario);

        R replace(Replace scenario);

        R purge(Purge scenario);

        R fallback(Fallback scenario);

        R home(Home scenario);

        R refill(Refill scenario);

        R upgrade(Upgrade scenario);

        R converge(Converge scenario);

        R evacuate(Evacuate scenario);

        R rebalance(Rebalance scenario);

        R start(Start scenario);

        R updateHosts(UpdateHosts scenario);
    }
}
