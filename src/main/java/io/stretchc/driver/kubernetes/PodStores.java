package io.stretchc.driver.kubernetes;

import io.stretchc.compiler.resolve.Workload;
import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.driver.ServerStore;
import io.stretchc.driver.ShellStoreFiles;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The stores in the pods of a cluster. A volume can be read only while its pod runs, and a stopped standby has none. */
record PodStores(KubernetesHosts hosts) implements ServerStore.Finder {
    @Override
    public List<ServerStore> findStores(String host) throws HostException {
        var stores = new ArrayList<ServerStore>();
        for (KubernetesSite site : hosts.sites()) {
            for (CompiledServer server : site.servers()) {
                if (server.host().equals(host)) {
                    findStore(site, server).ifPresent(stores::add);
                }
            }
        }
        return stores;
    }

    private Optional<ServerStore> findStore(KubernetesSite site, CompiledServer server) throws HostException {
        Workload workload = Workload.of(server.model());
        Optional<Pod> pod = hosts.inspection(site).objects().pod(workload);
        if (pod.isEmpty() && workload.isStandby()) {
            return Optional.empty();
        }
        if (pod.filter(Pod::isRunning).isEmpty()) {
            throw new HostException(Messages.format("Pod `%s` is not running.", workload.pod()));
        }
        String path = server.model().storeDir();
        var files = new ShellStoreFiles(site.shell(workload.pod())::attempt, workload.pod(), path);
        return Optional.of(new ServerStore(server.location(), path, files));
    }
}
