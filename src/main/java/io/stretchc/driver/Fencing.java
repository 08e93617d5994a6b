package io.stretchc.driver;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps servers from serving again. In a failover, every reachable host first records the loss under a new epoch, so that
 * any later plan finds it. Only then may a server stay unfenced: a failover must not depend on the lost site.
 */
public record Fencing(Target target) {
    /** The operations on the hosts of a cluster. Each throws if its result is unknown. */
    public interface Target {
        /** Returns the highest epoch that a reachable host knows. */
        long epoch();

        /** Returns whether a server was declared lost after a plan last started it. */
        boolean isLost(ServerLocation server);

        /** Records a loss on every reachable host. Throws if there is none. */
        void recordLoss(List<ServerLocation> servers, long epoch) throws HostException;

        /** Stops servers and keeps them from starting. Leaves out those that another server has replaced. */
        Map<ServerName, Result> fence(List<ServerLocation> servers, Cause cause) throws HostException;
    }

    /** What has become of one server. */
    public sealed interface Result {
        record Fenced() implements Result {}

        /** Its host has nothing that would start it, as far as the driver knows. */
        record NotInstalled() implements Result {}

        /** It cannot be fenced now; the sentences say why. */
        record Impossible(String cause) implements Result {}
    }

    /** Fences the servers of the action, and describes the result. */
    public String fence(FenceServers action) throws HostException {
        List<ServerLocation> servers = action.fencedServers().stream()
                .filter(server -> action.cause() != Cause.RETURNED || target.isLost(server))
                .toList();
        boolean declaresLoss = action.cause() == Cause.FAILOVER;
        if (declaresLoss) {
            target.recordLoss(servers, target.epoch() + 1);
        }
        var namesByResult = new LinkedHashMap<Result, List<ServerName>>();
        new TreeMap<>(target.fence(servers, action.cause()))
                .forEach((server, result) -> namesByResult
                        .computeIfAbsent(result, key -> new ArrayList<>())
                        .add(server));
        String description = namesByResult.entrySet().stream()
                .map(entry -> describe(entry.getValue(), entry.getKey()))
                .collect(Collectors.joining("\n"));
        if (namesByResult.keySet().stream().noneMatch(Result.Impossible.class::isInstance)) {
            return description.isEmpty() ? "None of these servers needs to be stopped." : description;
        }
        if (action.cause() == Cause.PROMOTION) {
            return description + "\nOnly the boot checks keep those servers stopped.";
        }
        if (!declaresLoss) {
            throw new HostException(description);
        }
        return description + "\nThe loss is recorded with the surviving servers.";
    }

    private static String describe(List<ServerName> servers, Result result) {
        if (result instanceof Result.Impossible impossible) {
            return Messages.format("%s [is|are] not fenced yet.", servers) + " " + impossible.cause();
        }
        return result instanceof Result.Fenced ? Messages.format("Fenced %s.", servers) : Messages.format("""
                        %s [was|were] not fenced: no systemd unit is known for [it|them]. Check that nothing on [its \
                        host|their hosts] starts nats-server.""", servers);
    }
}
