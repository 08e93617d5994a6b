package io.stretchc.change.diff;

import io.stretchc.change.diff.Warning.Kind;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Severity;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Rollbacks;
import io.stretchc.release.Upgrades;
import java.util.List;

/** A changed setting that affects clients or needs a manual step. */
public sealed interface SettingWarning extends Warning {
    /** The JetStream domain changes; an empty value stands for none. */
    record DomainChanged(String before, String after) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.DOMAIN;
        }

        @Override
        public String text() {
            return Messages.format("""
                    Mirrors, sources and clients that use the old JetStream domain will lose access to the streams, so
                    update them in the same maintenance window. The domain changes from %s to %s.""", quoteOrNone(before), quoteOrNone(after));
        }
    }

    /** The prefix of the unique tag changes; an empty value stands for none. */
    record UniqueTagChanged(String before, String after) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.UNIQUE_TAG;
        }

        @Override
        public String text() {
            return Messages.format("""
                    Streams may be placed by the wrong rule during the rolling restart. The unique tag changes from
                    %s to %s, and placement uses only the meta leader's value. Restart the meta leader last, and do
                    not create or move streams until then.""", quoteOrNone(before), quoteOrNone(after));
        }
    }

    /** Servers get another encryption key or another directory. */
    record StoresReplaced(List<ServerName> servers) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.STREAMS;
        }

        @Override
        public String text() {
            return Messages.format("""
                    All streams on %s will be copied again, because the encryption key or `store_dir` changes. The plan
                    restarts one server at a time with an empty store, and needs `--approve`. Streams and durable consumers
                    with fewer than three replicas get three meanwhile.""", Messages.quoteAfterNoun("server", servers));
        }
    }

    /** Servers are upgraded or downgraded. */
    record VersionChanged(ServerVersion before, ServerVersion after) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.RELEASE;
        }

        @Override
        public String text() {
            String procedure = Upgrades.isUpgrade(before, after) ? describeUpgrade() : describeDowngrade();
            return Messages.format("""
                    %s Do not create, scale or move streams until all servers run %s.""", procedure, after);
        }

        private String describeDowngrade() {
            if (!Rollbacks.isPossible(before, after)) {
                return Messages.format("""
                        nats-server is downgraded from %s to %s, which no single plan does: a rollback goes back by at
                        most one minor version, and only to one that is known to read the stores.""", before, after);
            }
            return Messages.format("""
                    nats-server is downgraded from %s to %s. `stretchc plan TOPOLOGY --upgrade-to %s` plans the
                    rollback, unless a stream or consumer needs the newer version.""", before, after, after);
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

    /** The topology names the other site as the primary. */
    record PrimaryChanged(SiteName before, SiteName after) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.MIRRORING;
        }

        @Override
        public String text() {
            return Messages.format("""
                    This is a switchover from site `%s` to site `%s`: writes pause, and clients must then connect to the new primary.
                    No acknowledged message of a mirrored stream is lost. `plan` makes the other changes first.""", before, after);
        }
    }

    /** The command that moves clients to a new primary changes. */
    record MoveClientsChanged() implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.LIFECYCLE;
        }

        @Override
        public String text() {
            return Messages.joinLines("""
                    `apply` will move clients differently: `cluster.mirroring.move_clients` changes. This command runs with
                    your production credentials, so review it like code.""");
        }
    }

    /** No test has made these changes on a cluster with data. */
    record EffectUnknown(List<String> settings) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.UNSEEN;
        }

        @Override
        public String text() {
            return Messages.format("""
                    The effect on streams and consumers is unknown, because no change of %s has been measured. Before you
                    apply it, back up the streams with `stretchc backup`.""", settings);
        }
    }

    /** Servers listen on, or advertise, other addresses. */
    record AddressesChanged(List<ServerName> servers) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.ADDRESSES;
        }

        @Override
        public String text() {
            return Messages.format("""
                    Connections to the old addresses of %s will fail. Give the new addresses to clients, contexts,
                    leaf nodes and gateways before you apply this change.""", Messages.quoteAfterNoun("server", servers));
        }
    }

    /** Settings of {@code lifecycle} change. */
    record LifecycleChanged(List<String> keys) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.LIFECYCLE;
        }

        @Override
        public String text() {
            return Messages.format("""
                    `apply` will operate servers differently: %s [changes|change] under `lifecycle`. These commands
                    run with your production credentials, so review them like code.""", keys);
        }
    }

    /** Permissions, exports or imports change in these accounts. */
    record PermissionsChanged(List<String> accounts) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.PERMISSIONS;
        }

        @Override
        public String text() {
            return Messages.format("""
                    Clients of %s can gain or lose access to subjects. Check the old and new permissions, and note
                    that removing a rule usually widens the access.""", Messages.quoteAfterNoun("account", accounts));
        }
    }

    /** The topology has a finding that it did not have before. */
    record NewFinding(Diagnostic finding) implements SettingWarning {
        @Override
        public Kind kind() {
            return Kind.FINDING;
        }

        @Override
        public Severity severity() {
            // An `accept` entry that is no longer needed does no harm.
            boolean isHarmless = finding.severity() == Severity.HINT || finding.code() == Code.TP111;
            return isHarmless ? Severity.HINT : Severity.WARNING;
        }

        @Override
        public String text() {
            return finding.code() + ": " + finding.message() + " " + finding.fix();
        }
    }

    private static String quoteOrNone(String value) {
        return value.isEmpty() ? "none" : Messages.quote(value);
    }
}
