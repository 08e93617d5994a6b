package io.stretchc.recovery.plan.hosts;

import io.stretchc.cluster.host.HostInventory;
import io.stretchc.cluster.host.InstalledServer;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.compiler.resolve.Workload;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.SshSettings;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.plan.warning.DataWarning;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Says where the stores of lost servers are after a plan that starts servers empty, and how to read them. */
record OldStores(PlanInput input, HostInventory inventory) {
    private record KeptStore(ServerLocation server, String path) {}

    /** Returns the warning for a plan; empty if it starts no regular server empty, or no old store has data. */
    Optional<DataWarning> describe(Plan plan) {
        List<ServerLocation> emptyStarts = input.topology()
                .backbone()
                .all()
                .map(ServerLocation::of)
                .filter(server -> !server.role().votesOnly() && startsEmpty(server, plan))
                .toList();
        List<KeptStore> stores = emptyStarts.isEmpty() ? List.of() : findKeptStores(emptyStarts);
        if (stores.isEmpty()) {
            return Optional.empty();
        }
        List<String> places = stores.stream()
                .map(store -> store.server().host() + ":" + store.path())
                .toList();
        KeptStore first = stores.get(0);
        return Optional.of(new DataWarning.OldStoresOnHosts(
                places,
                describeDownload(first),
                first.server().instance() + ".store",
                exampleStream(),
                plan.version()));
    }

    private static boolean startsEmpty(ServerLocation server, Plan plan) {
        return plan.steps().stream()
                .map(Step::action)
                .anyMatch(action -> action.needsEmptyStore()
                        && action.role() == server.role()
                        && server.server().equals(action.server()));
    }

    private List<KeptStore> findKeptStores(List<ServerLocation> emptyStarts) {
        Stream<ServerLocation> lost =
                inventory.servers().map(InstalledServer::location).filter(inventory::isLost);
        var stores = new LinkedHashMap<String, KeptStore>();
        Stream.concat(emptyStarts.stream(), lost)
                .forEach(server -> inventory.findData(server).ifPresent(store -> {
                    String path = emptyStarts.contains(server) ? store.setAsidePath() : store.path();
                    stores.putIfAbsent(server.host() + ":" + store.path(), new KeptStore(server, path));
                }));
        return List.copyOf(stores.values());
    }

    private String describeDownload(KeptStore store) {
        return switch (HostWording.of(input.topology().source())) {
            case SYSTEMD -> describeDownloadOverSsh(store);
            case KUBERNETES -> describeDownloadFromPod(store);
        };
    }

    private String describeDownloadFromPod(KeptStore store) {
        SiteName site = input.topology()
                .backbone()
                .all()
                .filter(model -> ServerLocation.of(model).isSameInstance(store.server()))
                .findFirst()
                .map(ServerModel::declaredSite)
                .orElse(null);
        String pod = Workload.of(store.server().server(), store.server().role()).pod();
        List<String> command = input.topology()
                .source()
                .lifecycle()
                .kubernetes()
                .targetOf(site)
                .kubectl(List.of(
                        "exec",
                        pod,
                        "-c",
                        PodLayout.CONTAINER,
                        "--",
                        "tar",
                        "-C",
                        store.path(),
                        "-cf",
                        "-",
                        "jetstream"));
        return ShellWord.joinQuoted(command.toArray(String[]::new));
    }

    private String describeDownloadOverSsh(KeptStore store) {
        SshSettings ssh = input.topology().source().lifecycle().ssh();
        String port = ssh.port() == null ? "" : "-p " + ssh.port() + " ";
        String user = ssh.user() == null ? "" : ssh.user() + "@";
        String archive = ShellWord.joinQuoted("sudo", "tar", "-C", store.path(), "-chf", "-", "jetstream");
        return "ssh " + port + ShellWord.joinQuoted(user + store.server().host(), archive);
    }

    /** Returns the oldest stream, because an old store lacks those that were created after the loss. */
    private String exampleStream() {
        return input.snapshot().streams().stream()
                .min(Comparator.comparing(
                        stream -> Objects.requireNonNullElse(stream.live().latestCreation(), Instant.MAX)))
                .map(StreamState::name)
                .orElse("STREAM");
    }
}
