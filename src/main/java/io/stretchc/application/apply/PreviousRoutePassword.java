package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.LiveHosts;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.PreviousRouteCredentials;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.process.ProcessEnvironment;
import io.stretchc.driver.process.Processes;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.recovery.journal.Progress;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.run.ApplyFailure.Reason;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Gives the driver of a stage the route password that servers still require. It is only ever kept in memory. */
record PreviousRoutePassword(Console console, Plan plan, LiveTopology topology) {
    /** Any other name must not reach a shell. */
    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Za-z_]\\w*");

    /**
     * Reads it from the server that keeps it longest. That value takes precedence over the operator's.
     *
     * @param file the topology file
     * @param out the directory of the compiled files
     */
    void readFromServer(Path file, Path out) {
        findCredentials()
                .filter(previous ->
                        VARIABLE_NAME.matcher(previous.passwordVariable()).matches())
                .ifPresent(previous -> read(previous, file, out)
                        .filter(value -> !PeerUrls.isHash(value))
                        .ifPresent(value -> console.environment().put(previous.variableOfDriver(), value)));
    }

    private Optional<PreviousRouteCredentials> findCredentials() {
        return Optional.ofNullable(plan.topology().intermediate()).map(IntermediateConfiguration::previousCredentials);
    }

    private Optional<String> read(PreviousRouteCredentials previous, Path file, Path out) {
        if (LiveHosts.areUsedBy(topology)) {
            try (LiveHosts hosts = LiveHosts.inspect(console, topology.topology(), file.toString())) {
                return hosts.hosts().findRunningValue(previous.lastServer(), previous.passwordVariable());
            }
        }
        ClusterModel cluster = topology.topology().backbone();
        return Processes.findRunningBelow(
                        out.resolve(cluster.directory()).toAbsolutePath().normalize())
                .entrySet()
                .stream()
                .filter(process -> process.getKey().endsWith(previous.lastServer() + ".conf"))
                .flatMap(process -> ProcessEnvironment.of(process.getValue()).stream())
                .flatMap(variables -> Stream.ofNullable(variables.get(previous.passwordVariable())))
                .findFirst();
    }

    /** Refuses if a remaining step needs it. With the other drivers, the operator gives the servers their URLs. */
    void require(Progress progress) throws ApplyFailure {
        PreviousRouteCredentials previous = findCredentials().orElse(null);
        Lifecycle lifecycle = topology.topology().source().lifecycle();
        if (previous == null || !(lifecycle.managesHosts() || lifecycle.kind() == Lifecycle.Kind.PROCESS)) {
            return;
        }
        ClusterModel cluster = topology.topology().backbone();
        Stream<ServerModel> pending = plan.steps().stream()
                .filter(step -> !progress.isDone(step.id()))
                .flatMap(step -> Stream.ofNullable(step.action().restartedServer()))
                .flatMap(server -> cluster.server(server).stream());
        if (pending.flatMap(server -> PeerUrls.of(cluster, server).stream())
                .anyMatch(urls -> urls.lacksPreviousPassword(console.environment()::get))) {
            throw ApplyFailure.refused(Reason.HOST_NOT_READY, """
                    the previous route password is unknown

                    This run made no changes. A restarted server needs it to reach the others, and it cannot be read
                    from server `%s`. Set `%s` to that password, not to its hash, then run this command again.""", previous.lastServer(), previous.variableOfDriver());
        }
    }
}
