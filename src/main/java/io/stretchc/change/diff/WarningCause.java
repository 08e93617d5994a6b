package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.conf.UnreadableVariable;
import io.stretchc.compiler.resolve.RouteAuthorization;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Upgrades;
import java.util.List;

/** What a {@link Warning} is about, with the values from which its text is derived. */
public sealed interface WarningCause {
    Kind kind();

    /** Returns what happens, and what to do about it. */
    String describe();

    /** nats-server would delete streams, or no longer serve them. */
    record StreamsEndangered(StreamsAtRisk risk) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String describe() {
            return risk.sentence() + " " + risk.remedy();
        }
    }

    /** Servers lose the key with which their stores are encrypted. */
    record EncryptionKeyLost(List<ServerName> servers) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    %s could no longer read [its store|their stores]: the JetStream encryption key is removed or
                    replaced. To rotate it, set the new key as `key` and the old one as `prev_key` (2.10 and later),
                    apply that, and then remove `prev_key`. To end encryption, add new servers without a key, and
                    then remove the old ones.""", servers);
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
                    %s may be unable to read [its store|their stores] after a restart: the configuration differs in
                    a setting that servers do not report, which may be the JetStream encryption key. Plan again with
                    `--from` and the topology or the configurations that run now.""", servers);
        }
    }

    /** The cluster gets another name. */
    record ClusterRenamed(String before, String after) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.CLUSTER_NAME;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    The name of the cluster changes from `%s` to `%s`. Servers accept that and then no longer find
                    their streams. Keep the name; for another one, build a new cluster beside this one and move the
                    streams there.""", before, after);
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
                    The JetStream domain changes from %s to %s. Mirrors, sources and clients that name the old
                    domain no longer reach the streams. Change them in the same hour.""", quoteOrNone(before), quoteOrNone(after));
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
                    The unique tag changes from %s to %s. When a stream is placed, only the value of the meta leader
                    counts. Create and move no stream until all servers were restarted, and restart the meta leader
                    last.""", quoteOrNone(before), quoteOrNone(after));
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
            String advice = Upgrades.isUpgrade(before, after) ? describeUpgrade() : Messages.joinLines("""
                    Servers of an older release do not serve streams and consumers with settings that only the newer
                    one has, so restart one first, and look at its streams.""");
            return Messages.format("""
                    The release changes from %s to %s. %s Create, scale and move no stream until all servers run %s.""", before, after, advice, after);
        }

        private String describeUpgrade() {
            List<ServerVersion> path = Upgrades.path(before, after);
            String first =
                    "`stretchc plan --release " + after + "` restarts one server at a time, the meta leader last.";
            if (path.size() == 1) {
                return first;
            }
            String harm = Upgrades.describeIncompatibility(before, after).orElseThrow();
            return Messages.format("""
                    %s All servers run %s in between: %s and %s must not run side by side, since %s.""", first, path.get(0), before, after, harm);
        }
    }

    /** All renamed servers have the names of replacements, such as {@code us_1.1}. */
    record NextGeneration() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    These are the names that a plan gives to the servers of a site that comes back. If it has done
                    so, they run already, and nothing else changes.""");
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
                    sharesAddress ? " Both run for a while, so the new one needs ports or a host of its own." : "";
            return Messages.format("""
                    %s renamed. For the cluster that is a new server, and the old one leaves: `stretchc plan` starts
                    the new one, moves the streams to it, and then removes the old one.%s""", count == 1 ? "A server is" : count + " servers are", ports);
        }
    }

    /** More than one server joins or leaves. */
    record SeveralMembersChange(long joining, long leaving) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    %s servers join and %s leave. `stretchc plan` changes one at a time, and waits until all members
                    are current.""", joining, leaving);
        }
    }

    /** Servers reload only a list of routes that lacks the leaving servers. */
    record RoutesDropped() implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.MEMBERSHIP;
        }

        @Override
        public String describe() {
            return Messages.joinLines("""
                    A server that reads its new list of routes closes its routes to servers that are no longer in
                    it, even if they run. `stretchc plan` reloads the list when they have left. If you change the
                    servers by hand, do the same.""");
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
                    Servers read a new list of routes together with other settings, while servers that the list no
                    longer has still run. Their routes are closed, and streams can pause for some seconds. To avoid
                    that, make two changes, and apply each: first the settings, then the servers.""");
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
                    %s [does|do] not answer, and [is|are] not compared.""", servers);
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
                    The login of the routes changes. The first server with the new login would be cut off from the
                    others. Make two changes of it, and apply each: first remove `authorization`, then declare the
                    new login.""");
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
                    The CA and the certificates of the routes change at once. Servers with the old ones and servers
                    with the new ones would refuse each other's connections. Make three changes of it, and apply
                    each: first a `ca_file` that contains both CAs, then the new certificates, then a `ca_file` with
                    the new CA only.""");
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
                    The routes change between TLS and plain connections, and servers restart for other settings. A
                    server that restarts meanwhile would be cut off from the others. Change `tls` alone first, and
                    apply that: servers take it by a reload, and keep their routes.""");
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
                    Addresses change on %s. Give clients, contexts, leaf nodes and gateways the new ones before the
                    old ones close.""", servers);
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
            return describeLoweredLimit(change, " on " + Messages.quoteAll(servers));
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
            return describeLoweredLimit(change, " in " + Messages.quote(cluster));
        }
    }

    /** New limits may delete messages of streams, each given as {@code account/name}. */
    record StreamLimitsLowered(List<String> streams) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.LIMITS;
        }

        @Override
        public String describe() {
            return Messages.format("""
                    nats-server deletes the messages that are beyond the new limits of %s, as soon as the change is
                    applied. `stretchc backup` keeps them.""", Messages.quoteAll(streams));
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
                    nats-server %s does not change `%s` of a stream, so `stretchc plan` refuses the change of %s.
                    Declare the value that [it has|they have]. Or create a stream with another name, copy the
                    messages into it (`sources`), and then delete the old one.""", version, setting, streams);
        }
    }

    /** The topology has a finding that it did not have before. */
    record NewFinding(Diagnostic finding) implements WarningCause {
        @Override
        public Kind kind() {
            return Kind.FINDING;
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
                    The new configurations include files that the former ones do not: %s. Put them beside
                    `accounts.conf` on each host first: without them, a server refuses to reload, and does not
                    start.""", files);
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
                    The compiled configurations read files that these do not: %s. Copy them to each host first:
                    without them, a server refuses to reload, and does not start.""", files);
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
        public String describe() {
            return Messages.format("""
                    The snapshot has only some of the settings of %s. Other settings may differ too, and changing
                    them may need a restart. `stretchc verify --config FILE` compares all settings.""", servers);
        }
    }

    private static String describeLoweredLimit(SettingChange change, String where) {
        String before = change.formatValue(change.before());
        String after = change.formatValue(change.after());
        return Messages.format("""
                    The limit `%s` shrinks from %s to %s%s. Check first that less is in use.""", change.name(), before, after, where);
    }

    private static String quoteOrNone(String value) {
        return value.isEmpty() ? "none" : Messages.quote(value);
    }
}
