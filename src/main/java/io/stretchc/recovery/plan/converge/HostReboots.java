package io.stretchc.recovery.plan.converge;

import io.stretchc.cluster.safety.RestartSafety;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.plan.builder.RollingRestart;
import io.stretchc.recovery.plan.builder.ServerSteps;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.steps.ShellWord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The hosts that a change reboots. A reboot stops every server of a host, also a standby or one outside the targets. */
final class HostReboots {
    private final PlanningContext context;
    private final SortedMap<String, List<ServerName>> serversByHost = new TreeMap<>();

    HostReboots(PlanningContext context, List<ServerName> selected) {
        this.context = context;
        Stream.concat(context.reachableServers().keySet().stream(), context.serversWithoutJetStream().keySet().stream())
                .flatMap(server -> context.runningModel(server).stream())
                .forEach(model -> serversByHost
                        .computeIfAbsent(model.host(), host -> new ArrayList<>())
                        .add(model.name()));
        serversByHost.values().removeIf(servers -> Collections.disjoint(servers, selected));
    }

    boolean isEmpty() {
        return serversByHost.isEmpty();
    }

    /** Returns whether a temporary third replica could end up on the host of another one. */
    boolean hasSharedHost() {
        return serversByHost.values().stream().anyMatch(servers -> servers.size() > 1);
    }

    /** The checks of a rolling restart cover the hosts with one server. */
    List<Refusal> findRefusals() {
        var refusals = new ArrayList<Refusal>();
        serversByHost.forEach((host, servers) -> {
            if (servers.size() > 1 && !new RestartSafety(context.snapshot(), servers).allowsRestart()) {
                refusals.add(Refusal.of(
                        Refusal.Reason.TOO_FEW_SERVERS,
                        """
                        A reboot of host `%s` would cost a quorum, because it runs %s.

                        To see which, run `stretchc ok-to-stop %s TOPOLOGY`. Drain these servers first, or select
                        other hosts with `--target`.""",
                        host,
                        servers,
                        ShellWord.quote(FailureScope.encode(servers).text())));
            }
        });
        return refusals;
    }

    void addSteps(RollingRestart order, ServerSteps steps) {
        order.reboot(
                serversByHost.values(),
                (servers, others) -> steps.reboot(
                                servers.stream()
                                        .flatMap(server -> context.runningModel(server).stream())
                                        .toList(),
                                others)
                        .addWithReason("The next host reboots when the servers of this one are current again."));
    }
}
