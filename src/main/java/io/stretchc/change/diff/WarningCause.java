package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.UnreadableVariable;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Upgrades;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What a {@link Warning} is about, with the values from which its text is derived. */
public sealed interface WarningCause {
    Kind kind();

    /** Returns what happens, and what to do about it. */
    String describe();

    default Warning.Severity severity() {
        return Warning.Severity.WARNING;
    }

    /** A change that destroys data or loses fault tolerance. A review fails until it is acknowledged. */
    sealed interface Critical extends WarningCause {
        /** Returns the harm, in one sentence. */
        String impact();

        /** Returns the cause of the harm, and how to avoid it. */
        String detail();

        /** Returns the readable part of the id with which the finding is acknowledged. */
        String idPrefix();

        /** Returns the values that an acknowledgement covers. If one of them changes, so does the id. */
        List<?> facts();

        /** Returns the keys of a topology whose change is the likely cause. */
        Set<String> causingKeys();

        /** Returns the streams whose declarations may be the cause, each as {@code account/name}. */
        default List<String> streams() {
            return List.of();
        }

        @Override
        default Warning.Severity severity() {
            return Warning.Severity.CRITICAL;
        }

        @Override
        default String describe() {
            return impact() + " " + detail();
        }
    }

    /** nats-server would delete streams, or no longer serve them. */
    record StreamsEndangered(StreamsAtRisk risk) implements Critical {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String impact() {
            return risk.impact();
        }

        @Override
        public String detail() {
            return risk.cause() + " " + risk.remedy();
        }

        @Override
        public String idPrefix() {
            return "streams-at-risk";
        }

        @Override
        public List<?> facts() {
            return List.of(risk.change().name(), risk.affected());
        }

        @Override
        public Set<String> causingKeys() {
            return risk.change().causingKeys();
        }
    }

    /** Servers lose the key with which their stores are encrypted. */
    record EncryptionKeyLost(List<ServerName> servers) implements Critical {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String impact() {
            return "The encrypted data on " + named("server", servers) + " would become unreadable.";
        }

        @Override
        public String detail() {
            return Messages.joinLines("""
                    The JetStream encryption key is removed or replaced. To rotate it (2.10 and later), set the new
                    key as `key` and the old one as `prev_key`, apply, and then remove `prev_key`. To turn
                    encryption off, add new servers without a key, and then remove the old ones.""");
        }

        @Override
        public String idPrefix() {
            return "encryption-key";
        }

        @Override
        public List<?> facts() {
            return servers;
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("extra");
        }
    }

    /** Encrypted servers differ in an unknown setting, which may be the key. */
    record EncryptionKeyUnverified(List<ServerName> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    The encrypted data on %s may be unreadable after a restart. The configuration differs in a
                    setting that servers do not report, which may be the JetStream encryption key. Create the plan
                    again with `--from`, naming the topology or the configuration files that are deployed now.""", named("server", servers));
        }
    }

    /** The cluster gets another name. */
    record ClusterRenamed(String before, String after) implements Critical {
        @Override
        public Kind kind() {
            return Kind.CLUSTER_NAME;
        }

        @Override
        public String impact() {
            return "All streams would become unavailable.";
        }

        @Override
        public String detail() {
            return Messages.format("""
                    The cluster name changes from `%s` to `%s`, and servers do not find their streams under a new
                    name. Keep the name, or build a new cluster and migrate the streams to it.""", before, after);
        }

        @Override
        public String idPrefix() {
            return "cluster-name";
        }

        @Override
        public List<?> facts() {
            return List.of(before, after);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("cluster");
        }
    }

    /** The JetStream domain changes; an empty value stands for none. */
    record DomainChanged(String before, String after) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.DOMAIN;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Mirrors, sources and clients that use the old JetStream domain will lose access to the streams, so
                    update them in the same maintenance window. The domain changes from %s to %s.""", quoteOrNone(before), quoteOrNone(after));
        }
    }

    /** The prefix of the unique tag changes; an empty value stands for none. */
    record UniqueTagChanged(String before, String after) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.UNIQUE_TAG;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Streams may be placed by the wrong rule during the rolling restart. The unique tag changes from
                    %s to %s, and placement uses only the meta leader's value. Restart the meta leader last, and do
                    not create or move streams until then.""", quoteOrNone(before), quoteOrNone(after));
        }
    }

    /** Servers are upgraded or downgraded. */
    record VersionChanged(ServerVersion before, ServerVersion after) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.RELEASE;
        }

        @Override
        public String describe() {
            String procedure = Upgrades.isUpgrade(before, after) ? describeUpgrade() : describeDowngrade();
            return Messages.format("""
                    %s Do not create, scale or move streams until all servers run %s.""", procedure, after);
        }

        private String describeDowngrade() {
            return Messages.format("""
                    nats-server is downgraded from %s to %s. The older version does not serve streams and consumers
                    that use newer settings, so restart one server first and check its streams.""", before, after);
        }

        private String describeUpgrade() {
            List<ServerVersion> path = Upgrades.path(before, after);
            String upgrade = Messages.format("""
                    nats-server is upgraded from %s to %s. `stretchc plan TOPOLOGY --upgrade-to %s` plans a rolling
                    restart, with the meta leader last.""", before, after, after);
            if (path.size() == 1) {
                return upgrade;
            }
            String harm = Upgrades.describeIncompatibility(before, after).orElseThrow();
            return Messages.format("""
                    %s All servers are upgraded to %s first. %s and %s must not run in one cluster, because %s.""", upgrade, path.get(0), before, after, harm);
        }
    }

    /** All renamed servers have the names of replacements, such as {@code us_1.1}. */
    record NextGeneration() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public Warning.Severity severity() {
            return Warning.Severity.INFO;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    The new server names are those of replacements, which a plan starts when it rebuilds a lost
                    site. If that plan was applied, these servers already run and nothing else changes.""");
        }
    }

    /** Servers get new names, possibly at the address of the old ones. */
    record ServersRenamed(long count, boolean sharesAddress) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            String ports =
                    sharesAddress ? " Both run at the same time, so the new server needs its own host or ports." : "";
            return Messages.format("""
                    %s [server is|servers are] renamed. A rename replaces the server: the plan starts the new one,
                    moves the streams to it, and then removes the old one.%s""", count, ports);
        }
    }

    /** More than one server joins or leaves. */
    record SeveralMembersChange(long joining, long leaving) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public Warning.Severity severity() {
            return Warning.Severity.INFO;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    %s [server joins|servers join] and %s [leaves|leave] the cluster. The plan changes one server at
                    a time, and waits until all peers are current.""", joining, leaving);
        }
    }

    /** Servers reload only a list of routes that lacks the leaving servers. */
    record RoutesDropped() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public Warning.Severity severity() {
            return Warning.Severity.INFO;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    If you remove servers manually, reload the others only afterwards. A reload closes the routes
                    that are no longer listed, even to running servers. A plan already uses this order.""");
        }
    }

    /** Servers reload a shorter list of routes with other settings, so it cannot wait until servers have left. */
    record RoutesDroppedWithOtherSettings() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    Streams may pause for a few seconds. Servers reload other settings together with a shorter route
                    list, which closes their routes to the leaving servers too early. To avoid this, apply two
                    separate changes: first the settings, then the removal of the servers.""");
        }
    }

    /** Servers do not respond, and are not compared. */
    record ServersUnreachable(List<ServerName> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Unreachable servers were not compared: %s.""", servers);
        }
    }

    /** Hosts have not installed, adopted or fenced these servers as the topology requires. */
    record HostsUnprepared(List<ServerLocation> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            List<String> labels = servers.stream()
                    .map(server -> server.describe() + " on " + Messages.quote(server.host()))
                    .toList();
            return "Hosts are not prepared for a failover. These servers must be installed, adopted or fenced: "
                    + String.join(", ", labels) + ".";
        }
    }

    /** The credentials of the routes are replaced in one step. */
    record RouteCredentialsChanged() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.ROUTES;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    The route credentials cannot be changed in one step. The first server with the new credentials
                    would be partitioned from the others. Apply two separate changes: first remove `authorization`,
                    then add it with the new credentials.""");
        }
    }

    /** Route authorization is added or removed, while the servers list only seed routes. */
    record RouteAuthorizationWithSeeds() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.ROUTES;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    Route authorization cannot be added or removed with seed routes. An updated server would be
                    partitioned, because only servers that have the credentials can open a route to one that requires
                    them. Apply `routes.mode: full_mesh` first, and return to `seeds` afterwards.""");
        }
    }

    /** The CA and the certificates of the routes are replaced in one step. */
    record RouteCertificatesChanged() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.ROUTES;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    The CA and the certificates of the routes cannot be changed in one step. Updated servers and the
                    others would reject each other's connections. Apply three separate changes: a `ca_file` with
                    both CAs, then the new certificates, then a `ca_file` with only the new CA.""");
        }
    }

    /** TLS of the routes is switched on or off while servers restart. */
    record RouteTlsSwitched() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.ROUTES;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    Route TLS cannot be turned on or off in a change that also restarts servers. A restarted server
                    would be partitioned from the others. Apply the change of `tls` on its own first: it only needs
                    a reload, which keeps the routes open.""");
        }
    }

    /** Servers listen on, or advertise, other addresses. */
    record AddressesChanged(List<ServerName> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.ADDRESSES;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Connections to the old addresses of %s will fail. Give the new addresses to clients, contexts,
                    leaf nodes and gateways before you apply this change.""", named("server", servers));
        }
    }

    /** A limit of servers is lowered. */
    record ServerLimitLowered(SettingChange change, List<ServerName> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String describe() {
            return describeLoweredLimit(change, "on " + named("server", servers));
        }
    }

    /** A limit of an account of a cluster is lowered. */
    record AccountLimitLowered(SettingChange change, String cluster) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String describe() {
            return describeLoweredLimit(change, "in cluster " + Messages.quote(cluster));
        }
    }

    /** Identical new limits may delete messages of these streams, each given as {@code account/name}. */
    record StreamLimitsLowered(List<String> streams, List<SettingChange> changes) implements Critical {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String impact() {
            return "Messages of " + named("stream", streams) + " may be permanently deleted.";
        }

        @Override
        public String detail() {
            String values = changes.stream().map(SettingChange::describe).collect(Collectors.joining(", "));
            return Messages.format("""
                    Retention is reduced: %s. When you apply this change, nats-server immediately deletes every message
                    that the new settings do not retain. To keep a copy, back up the stream first with `stretchc backup`.""", values);
        }

        @Override
        public String idPrefix() {
            return "message-deletion";
        }

        @Override
        public List<?> facts() {
            return List.of(
                    streams,
                    changes.stream()
                            .map(c -> List.of(c.name(), c.before(), c.after()))
                            .toList());
        }

        @Override
        public Set<String> causingKeys() {
            return changes.stream().map(SettingChange::name).collect(Collectors.toSet());
        }
    }

    /** Streams, each given as {@code account/name}, are declared absent. */
    record StreamsDeleted(List<String> streams) implements Critical {
        @Override
        public Kind kind() {
            return Kind.DELETION;
        }

        @Override
        public String impact() {
            return "All messages and consumers of " + named("stream", streams) + " will be permanently deleted.";
        }

        @Override
        public String detail() {
            return "The topology has `state: absent`. To keep a copy, run `stretchc backup` first.";
        }

        @Override
        public String idPrefix() {
            return "stream-deletion";
        }

        @Override
        public List<?> facts() {
            return streams;
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("state");
        }
    }

    /** Consumers of a stream, which is given as {@code account/name}, are deleted or recreated. */
    record ConsumerPositionsLost(String stream, List<ConsumerChange> consumers) implements Critical {
        @Override
        public Kind kind() {
            return Kind.DELETION;
        }

        @Override
        public String impact() {
            List<String> names = consumers.stream().map(ConsumerChange::name).toList();
            return Messages.format("The [position|positions] of %s on stream `%s` will be lost.", names, stream);
        }

        @Override
        public String detail() {
            return Messages.joinLines("""
                    A consumer is deleted if it has `state: absent`, and recreated if nats-server cannot update a changed
                    setting. A recreated consumer starts again from its `deliver_policy`. To keep a position, revert the change.""");
        }

        @Override
        public String idPrefix() {
            return "consumer-position";
        }

        @Override
        public List<?> facts() {
            return List.of(
                    stream,
                    consumers.stream()
                            .map(consumer -> List.of(consumer.name(), consumer.kind(), consumer.settings()))
                            .toList());
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("consumers");
        }

        @Override
        public List<String> streams() {
            return List.of(stream);
        }
    }

    /** Streams, each given as {@code account/name}, no longer tolerate the same failures. */
    record StreamToleranceLost(List<String> streams, List<ToleranceLoss> losses) implements Critical {
        @Override
        public Kind kind() {
            return Kind.FAULT_TOLERANCE;
        }

        @Override
        public String impact() {
            return "Fault tolerance is reduced for " + named("stream", streams) + ".";
        }

        @Override
        public String detail() {
            return ToleranceLoss.describe(losses);
        }

        @Override
        public String idPrefix() {
            return "stream-tolerance";
        }

        @Override
        public List<?> facts() {
            return List.of(streams, ToleranceLoss.facts(losses));
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("replicas", "placement", "placements", "tags", "servers", "sites");
        }
    }

    /** The meta group no longer tolerates failures that it did before. */
    record MetaToleranceLost(List<ToleranceLoss> losses) implements Critical {
        @Override
        public Kind kind() {
            return Kind.FAULT_TOLERANCE;
        }

        @Override
        public String impact() {
            return "Fault tolerance is reduced for the meta group.";
        }

        @Override
        public String detail() {
            return ToleranceLoss.describe(losses)
                    + " Without a meta quorum, streams and consumers cannot be created or changed.";
        }

        @Override
        public String idPrefix() {
            return "meta-tolerance";
        }

        @Override
        public List<?> facts() {
            return ToleranceLoss.facts(losses);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("servers", "sites", "jetstream");
        }
    }

    /** There is no longer a failover plan for the loss of a site. */
    record RecoveryLost(SiteName site, String obstacle) implements Critical {
        @Override
        public Kind kind() {
            return Kind.FAULT_TOLERANCE;
        }

        @Override
        public String impact() {
            return "The topology no longer provides for recovery from the loss of site " + Messages.quote(site) + ".";
        }

        @Override
        public String detail() {
            return obstacle;
        }

        @Override
        public String idPrefix() {
            return "site-recovery";
        }

        @Override
        public List<?> facts() {
            return List.of(site);
        }

        @Override
        public Set<String> causingKeys() {
            return Set.of("servers", "sites", "arbiters", "stand_ins", "recovery", "server_version", "fallbacks");
        }
    }

    /** Settings of {@code lifecycle} change. */
    record LifecycleChanged(List<String> keys) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.LIFECYCLE;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    `apply` will operate servers differently: %s [changes|change] under `lifecycle`. These commands
                    run with your production credentials, so review them like code.""", keys);
        }
    }

    /** Permissions, exports or imports change in these accounts. */
    record PermissionsChanged(List<String> accounts) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.PERMISSIONS;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Clients of %s can gain or lose access to subjects. Check the old and new permissions, and note
                    that removing a rule usually widens the access.""", named("account", accounts));
        }
    }

    /** This version cannot update a setting that changes for streams, each given as {@code account/name}. */
    record ImmutableStreamSetting(ServerVersion version, String setting, List<String> streams) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    This change of %s cannot be applied: nats-server %s cannot update `%s` of an existing stream.
                    Restore the previous value. Or add a stream with a new name, copy the messages with `sources`,
                    and then delete the old stream.""", named("stream", streams), version, setting);
        }
    }

    /** The topology has a finding that it did not have before. */
    record NewFinding(Diagnostic finding) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.FINDING;
        }

        @Override
        public Warning.Severity severity() {
            // An `accept` entry that is no longer needed does no harm.
            boolean isHarmless = finding.severity() == Severity.HINT || finding.code() == Code.TP111;
            return isHarmless ? Warning.Severity.INFO : Warning.Severity.WARNING;
        }

        @Override
        public String describe() {
            return finding.code() + ": " + finding.message() + " " + finding.fix();
        }
    }

    /** The new topology includes files with secrets that the former one does not. */
    record NewSecretFiles(List<String> files) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.FILES;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Servers will fail to reload or start without these new secret files: %s. Copy them next to
                    `accounts.conf` on each host first.""", files);
        }
    }

    /** The compiled configurations read files that the running ones do not. */
    record NewReferencedFiles(List<String> files) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.FILES;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Servers will fail to reload or start without these files, which only the compiled configurations
                    use: %s. Copy them to each host first.""", files);
        }
    }

    /** The routes change, and servers read them from a variable that the operator must update. */
    record RoutesVariableOutdated(String variable) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.FILES;
        }

        @Override
        public String describe() {
            return RouteAuthorization.describeVariableUpdate(variable);
        }
    }

    /** An environment variable has a value that no server can parse. */
    record VariableUnreadable(UnreadableVariable variable) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.VARIABLE;
        }

        @Override
        public String describe() {
            return variable.describe();
        }
    }

    /** Only the settings that these servers report were compared. */
    record PartlyCompared(List<ServerName> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.UNSEEN;
        }

        @Override
        public Warning.Severity severity() {
            return Warning.Severity.INFO;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    Only the reported settings of %s were compared. Other settings may differ too, and may need a
                    restart. To compare all settings, run `stretchc verify TOPOLOGY --config FILE`.""", named("server", servers));
        }
    }

    private static String describeLoweredLimit(SettingChange change, String where) {
        String before = change.formatValue(change.before());
        String after = change.formatValue(change.after());
        return Messages.format("""
                The limit `%s` is lowered from %s to %s %s. Check that current usage is below the new
                limit.""", change.name(), before, after, where);
    }

    /** Lists names after their noun, as in "servers `a`, `b`". */
    private static String named(String noun, List<?> names) {
        return noun + (names.size() == 1 ? " " : "s ") + Messages.quoteAll(names);
    }

    private static String quoteOrNone(String value) {
        return value.isEmpty() ? "none" : Messages.quote(value);
    }
}
