package io.stretchc.driver.kubernetes;

import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.HostException;
import java.util.Comparator;
import java.util.Optional;

/**
 * A Helm release with one of its running pods. Standby servers are modelled on it, and configurations are tested in
 * that pod.
 */
record Release(KubernetesSite site, StatefulSet statefulSet, Pod runningPod) {

    /** Finds the release of a regular server, or else one of its cluster and site, of its site, or any. */
    static Release findNear(ServerPod server, KubernetesHosts hosts) throws HostException {
        Comparator<Release> nearestFirst = Comparator.comparing(
                        (Release release) -> !release.site.equals(server.site()))
                .thenComparing(
                        release -> !release.site.name().equals(server.site().name()))
                .thenComparing(release ->
                        !release.statefulSet.name().equals(server.workload().statefulSet()))
                .thenComparing(release -> !release.statefulSet.isCurrent(release.runningPod));
        return hosts.reachableSites().stream()
                .flatMap(site -> site.occupants().stream()
                        .map(SiteInspection::workloadOf)
                        .filter(workload -> !workload.isStandby())
                        .flatMap(workload -> of(site, workload).stream()))
                .min(nearestFirst)
                .orElseThrow(() -> new HostException("No pod of a Helm release runs in any reachable site."));
    }

    private static Optional<Release> of(SiteInspection site, Workload workload) {
        return site.objects()
                .statefulSet(workload)
                .flatMap(set -> site.objects()
                        .pod(workload)
                        .filter(Pod::isRunning)
                        .map(pod -> new Release(site.site(), set, pod)));
    }

    PodShell shell() {
        return site.shell(runningPod.name());
    }
}
