package io.stretchc.recovery.plan.warning;

import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Interruptions that a plan causes, and fault tolerance that it gives up. */
public sealed interface AvailabilityWarning extends PlanWarning {
    record RestartInterruptsTwoReplicas(List<StreamId> streams) implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [has|have] two replicas, and will reject writes for a few seconds while either server restarts. A
                temporary third replica needs the account's credentials, and limits that allow it.""", streams);
        }
    }

    record RebootInterruptsTwoReplicas(List<StreamId> streams) implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [has|have] two replicas, and will reject writes while the host of either reboots.", streams);
        }
    }

    record RestartInterruptsStreams(ServerName server, List<StreamId> streams) implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.format("While `%s` restarts, %s will be unavailable for a few seconds.", server, streams);
        }
    }

    record RescueExpires() implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.joinLines("""
                The lowered quorum expires after five minutes; repeat this failover to extend it. If the servers
                return earlier, another partition could cause split-brain, so let it expire before they rejoin.""");
        }
    }

    /** A failover that leaves a stream with fewer replicas. It has commands only if the failback does not undo that. */
    record StreamScaledDown(StreamId stream, int replicas, int finalReplicas, List<String> commands)
            implements AvailabilityWarning {
        @Override
        public String text() {
            String failback = commands.isEmpty()
                    ? "The failback scales it up again."
                    : "It is not in the topology, so scale it up manually after the failback: "
                            + Messages.quoteCommands(commands) + ".";
            return Messages.format(
                    "Stream `%s` is scaled down from %s to %s, because too few servers survive. %s",
                    stream, replicas, Messages.formatCount(finalReplicas, "replica"), failback);
        }
    }

    record StandInsOnDrainedHost(List<ServerName> standIns) implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.format("""
                The stand-ins for %s share a host with a drained server, and vote in the meta group. Before you stop
                that host, include them in `stretchc ok-to-stop`.""", standIns);
        }
    }

    record ArbiterWithoutStandIn(@Nullable SiteName site, ServerVersion version, ServerName arbiter, String declaration)
            implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.format("""
                If site `%s` is lost during the maintenance, nats-server %s also needs a stand-in for arbiter `%s`.
                Declare one under `stand_ins` of another site: %s.""", site, version, arbiter, declaration);
        }
    }

    record RestartInterruptsSingleReplica(List<StreamId> streams) implements AvailabilityWarning {
        @Override
        public String text() {
            return Messages.format("""
                %s [has|have] only one replica, and will be unavailable for a few seconds while its server restarts.""", streams);
        }
    }
}
