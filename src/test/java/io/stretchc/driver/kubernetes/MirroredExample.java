package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.driver.ServerRuntime;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.PrepareServers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** The manual's example of mirrored clusters, deployed on a simulated Kubernetes. */
final class MirroredExample {
    static final SiteName EAST = new SiteName("east");
    static final SiteName WEST = new SiteName("west");
    static final String PASSWORD = "link/Secret@1";

    private static final ConfigCompiler COMPILER = new ConfigCompiler(Topologies.templates());
    private static final MirroredTopology TOPOLOGY = readTopology();

    final SimulatedKubernetes kubernetes = new SimulatedKubernetes();

    /** The variables of the operator. */
    final Map<String, String> environment = new HashMap<>();

    MirroredExample() {
        kubernetes.setVariable("LINK_PASSWORD", PASSWORD);
        for (SiteName site : TOPOLOGY.sites()) {
            assertThat(prepare(SiteView.ofServers(site), new Scenario.UpdateHosts()))
                    .isInstanceOf(Outcome.Acted.class);
        }
    }

    private static MirroredTopology readTopology() {
        try {
            String text = Files.readString(Path.of("src/docs/examples/kubernetes-mirrored.yaml"));
            return MirroredTopology.of(Topologies.read(text)).orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    KubernetesHosts inspect(SiteView view) {
        var hosts = new KubernetesHosts(TOPOLOGY.resolve(view), COMPILER, environment, kubernetes, kubernetes);
        var unused = hosts.inventory();
        return hosts;
    }

    /** Runs the step with which a failover fences east. */
    Outcome fenceEast() {
        var fence = new FenceServers(serversOf(EAST), FenceServers.Cause.PROMOTION);
        return apply(SiteView.ofServers(EAST), new Scenario.UpdateHosts(), driver -> driver.fence(fence));
    }

    /** Runs the step that precedes the start of east in a failback. */
    Outcome prepareFailback() {
        var start = new Scenario.Start(serversOf(EAST), /* isFirstDeployment= */ false, null, /* deniesWrites= */ true);
        return prepare(SiteView.denyingWrites(EAST), start);
    }

    private Outcome prepare(SiteView view, Scenario scenario) {
        ServerVersion version =
                Objects.requireNonNull(TOPOLOGY.source().cluster().version());
        var prepare = new PrepareServers(serversOf(view.site()), version, /* isFirstDeployment= */ false);
        return apply(view, scenario, driver -> driver.prepare(prepare));
    }

    /** Returns a file in the Secret of a site; empty if there is none. */
    String file(SiteName site, String name) {
        return kubernetes.secretOf(site.text()).getOrDefault(name, "");
    }

    private static List<ServerLocation> serversOf(SiteName site) {
        return TOPOLOGY.resolve(SiteView.ofServers(site)).backbone().servers().stream()
                .map(ServerLocation::of)
                .toList();
    }

    private Outcome apply(SiteView view, Scenario scenario, Function<ServerRuntime, Outcome> operation) {
        try (KubernetesHosts hosts = inspect(view)) {
            return operation.apply(hosts.createDriver(planFor(scenario), "plan", "run"));
        }
    }

    private static Plan planFor(Scenario scenario) {
        Plan any = ExampleCluster.PLAN;
        return new Plan(
                scenario,
                any.cluster(),
                any.version(),
                any.topology(),
                any.snapshot(),
                any.strategy(),
                List.of(),
                any.consumers(),
                any.messageEffects(),
                null,
                List.of(),
                List.of(),
                any.accounts(),
                any.limits());
    }
}
