package io.stretchc.recovery.plan.warning;

import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import io.stretchc.release.Technique;
import io.stretchc.release.Upgrades;
import java.util.List;

/** What the running or the installed version of nats-server means for a plan. */
public sealed interface VersionWarning extends PlanWarning {
    record MixedVersions(List<ServerVersion> versions) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Servers run mixed versions (%s), which is untested. The plan assumes the oldest. If possible, finish
                the upgrade first.""", versions);
        }
    }

    record UnknownRunningVersion(ServerVersion version) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Servers run nats-server %s, which is unknown to this version of stretchc.%s Elections, reloads and
                stream moves may behave differently. Update stretchc, or test this plan in a lab first.""", version, describeAssumption(version));
        }
    }

    record UnknownTargetVersion(ServerVersion target, ServerVersion running) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                This plan installs nats-server %s, which is unknown to this version of stretchc.%s Not checked:
                whether it exists, accepts the configurations, reads the stores, and can run alongside %s. Update
                stretchc, or read the release notes and test the upgrade in a lab first.""", target, describeAssumption(target), running);
        }
    }

    record UnknownFieldsRefused() implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                From nats-server %s, JetStream requests with unknown fields are rejected. Search the logs of your
                2.11 servers for `Invalid JetStream request`, and update those clients first.""", ServerFact.UNKNOWN_FIELDS_REFUSED.since());
        }
    }

    record WildcardSubscriptionsRefused(ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Clients can lose subscriptions: nats-server %s rejects a wildcard subscription that the user's allow
                list only partly covers, such as `foo.>` where `foo.*` is allowed. Widen such permissions first.""", target);
        }
    }

    record ConsumerLimitReached(List<StreamId> streams, int limit, ServerVersion running, ServerVersion target)
            implements VersionWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [has|have] %s or more consumers, and nats-server %s rejects new ones beyond that limit. %s",
                    streams, limit, target, describeRemedy());
        }

        private String describeRemedy() {
            if (ServerFact.CONSUMER_LIMIT_CHANGES.isTrueFor(running)) {
                return "Set a higher `max_consumers` first.";
            }
            ServerVersion intermediate = Upgrades.path(running, target).get(0);
            return Messages.format("""
                nats-server %s cannot change `max_consumers`. Upgrade to %s first, raise `max_consumers`, then
                upgrade to %s.""", running, intermediate, target);
        }
    }

    record NoChangesDuringUpgrade(ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Do not create, move or scale streams until all servers run %s. With mixed versions, such a change
                can block or be silently lost.""", target);
        }
    }

    record RollbackKeepsConfiguration(ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Servers keep their installed configuration, and do not start if it has a setting that nats-server %s
                lacks. The topology has none. If you have just removed one, or upgraded with `--direct`, restart the
                servers with the compiled configuration first.""", target);
        }
    }

    record ResetCrashesOlderServers(ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Do not reset consumers, and do not create mirrors or sources of work queues and interest streams, until
                all servers run %s. The Raft entry of a reset crashes that version, also if a server that was killed
                replays it. Such a server starts with the newer version; stop it cleanly before the next attempt.""", target);
        }
    }

    record OverwrittenMessagesMayReturn(List<StreamId> streams, ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Overwritten messages can return in %s, because nats-server %s rebuilds the index of each stream. This
                affects subjects whose messages were all deleted or purged, such as keys whose delete markers were
                compacted. Delete those again afterwards.""", streams, target);
        }
    }

    record RepeatingSchedulesStop(List<StreamId> streams, ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                Repeating message schedules in %s stop, because nats-server %s has only `@at`. Not checked: whether
                there are any.""", streams, target);
        }
    }

    record BackupsUnreadable(ServerVersion running, ServerVersion target) implements VersionWarning {
        @Override
        public String text() {
            return Messages.format("""
                nats-server %s cannot restore the backups that %s has created. Back up the streams again after this
                plan.""", target, running);
        }
    }

    record RecoveryTechniqueChanges(
            Technique oldTechnique, Technique newTechnique, ServerVersion target, String topologyFile)
            implements VersionWarning {
        @Override
        public String text() {
            return Messages.format(
                    """
                After the upgrade, a site failover uses another technique: %s instead of %s. Check that the topology
                is ready for it: `stretchc validate --server-version %s %s`.""", newTechnique.title(), oldTechnique.title(), target, DisplayedArgument.quote(topologyFile));
        }
    }

    private static String describeAssumption(ServerVersion version) {
        return KnownVersions.findAssumedEquivalent(version)
                .map(known -> " The plan assumes that it behaves like " + known + ".")
                .orElse("");
    }
}
