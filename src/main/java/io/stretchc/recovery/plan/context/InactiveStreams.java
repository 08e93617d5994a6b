package io.stretchc.recovery.plan.context;

import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ServerHealth;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides which servers may restart for their {@linkplain ServerHealth.InactiveStream inactive streams}. Such a stream
 * loses nothing by waiting, so no plan gives up data in memory for it.
 */
public final class InactiveStreams {
    private InactiveStreams() {}

    /** Returns the servers that have inactive streams, and lose nothing by a restart. */
    public static List<ServerName> findServersToRestart(PlanningContext context) {
        return context.findRunning(server -> !ServerHealth.inactiveStreamsOn(server.name(), context.snapshot())
                        .isEmpty()
                && findDataOnlyInMemory(context, server.name()).isEmpty());
    }

    /** Returns the streams with messages or consumer positions of which only a server's memory has a reachable copy. */
    public static List<StreamId> findDataOnlyInMemory(PlanningContext context, ServerName server) {
        return context.streamIds(stream -> {
            boolean isInMemory = stream.state().config().isMemoryStorage();
            return (isInMemory && stream.holders().equals(List.of(server)))
                    || stream.state().consumers().stream()
                            .filter(consumer -> consumer.durable()
                                    && (isInMemory || consumer.parsedConfig().hasMemoryStorage()))
                            .anyMatch(consumer ->
                                    context.filterReachable(peersOf(consumer)).equals(List.of(server)));
        });
    }

    private static List<ServerName> peersOf(ConsumerState consumer) {
        return consumer.members().stream()
                .flatMap(peer -> Stream.ofNullable(peer.name()))
                .toList();
    }
}
