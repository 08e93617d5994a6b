package io.stretchc.application.lab;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabOperator;
import io.stretchc.lab.process.LabState;
import io.stretchc.lab.process.WanProfile;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Renders labs and their processes as text and JSON. For the state of their clusters there is {@code status}. */
public final class LabView {
    private LabView() {}

    private record LabsJson(@JsonProperty("labs") List<LabJson> labs) {}

    private record LabJson(
            @JsonProperty("name") String name,
            @JsonProperty("topology") Path topology,
            @JsonProperty("distance") Optional<WanProfile> distance,
            @JsonProperty("servers") List<ServerJson> servers,
            @JsonProperty("cuts") List<List<String>> partitions) {}

    private record ServerJson(
            @JsonProperty("name") ServerName name,
            @JsonProperty("role") String role,
            @JsonProperty("cluster") String cluster,
            @JsonProperty("site") Optional<SiteName> site,
            @JsonProperty("version") String version,
            @JsonProperty("running") boolean running,
            @JsonProperty("pid") Optional<Long> pid,
            @JsonProperty("url") String url,
            @JsonProperty("log") Path log) {}

    /** Renders a table of the servers of each lab. */
    public static String text(List<LabState> labs, Screen screen) {
        if (labs.isEmpty()) {
            return "No labs found.\n";
        }
        return labs.stream().map(lab -> text(lab, screen)).collect(Collectors.joining("\n"));
    }

    private static String text(LabState lab, Screen screen) {
        Map<LocalServer, ProcessHandle> running = Processes.findRunning(lab.servers());
        var text = new StringBuilder(Messages.format(
                "Lab %s: %s [server|servers] running, topology %s", lab.name(), running.size(), lab.topology()));
        text.append('\n');
        WanProfile distance = lab.distance();
        if (distance != null) {
            text.append("Network between sites: " + distance.text() + "\nRun clients with: "
                    + String.join(" ", lab.clientCommandPrefix()) + " COMMAND\n");
        }
        LabOperator operator = lab.backbone().operator();
        if (operator != null) {
            String tenants = Messages.format(
                    "Tenants with credentials for stretchc: %s. Without: %s.",
                    tenantNames(operator, LabOperator.Account::managed),
                    tenantNames(operator, tenant -> !tenant.managed()));
            text.append(screen.wrapLines(tenants + "\n"));
        }
        for (String cluster : lab.memberClustersOf(lab.backbone())) {
            List<ServerName> members = Lab.members(lab).stream()
                    .filter(server -> cluster.equals(server.memberCluster()))
                    .map(LocalServer::name)
                    .toList();
            text.append(screen.wrapLines(Messages.format("Cluster `%s`: %s", cluster, members) + "\n"));
        }
        TextTable table = screen.newTable().addRow("SERVER", "ROLE", "SITE", "VERSION", "STATE", "PID", "ADDRESS");
        for (LocalServer server : listedServers(lab.servers(), running.keySet())) {
            ProcessHandle process = running.get(server);
            table.addRow(
                    server.name().text(),
                    server.role().title(),
                    server.location(),
                    server.version().toString(),
                    process == null ? "stopped" : "running",
                    process == null ? "-" : Long.toString(process.pid()),
                    server.host() + ":" + server.client());
        }
        text.append(table.render("  "));
        describePartitions(lab, running.keySet()).forEach(line -> text.append("Partitioned: " + line + "\n"));
        return text.toString();
    }

    private static List<String> tenantNames(LabOperator operator, Predicate<LabOperator.Account> filter) {
        return operator.tenants().stream()
                .filter(filter)
                .map(LabOperator.Account::name)
                .toList();
    }

    /**
     * Selects all running processes and the stopped servers. Stopped standbys are left out, and so is a server that
     * runs under the configuration that it had as a replacement.
     */
    static List<LocalServer> listedServers(List<LocalServer> all, Collection<LocalServer> running) {
        Set<String> runningLabels = running.stream().map(LocalServer::label).collect(Collectors.toSet());
        return all.stream()
                .filter(server -> running.contains(server)
                        || (server.role() == Role.SERVER && !runningLabels.contains(server.label())))
                .toList();
    }

    /**
     * Describes the partitions between running servers as {@code a, b | c}, grouping servers that miss the same peers.
     */
    private static List<String> describePartitions(LabState lab, Collection<LocalServer> running) {
        Set<String> runningLabels = running.stream().map(LocalServer::label).collect(Collectors.toSet());
        var unreachablePeers = new TreeMap<String, TreeSet<String>>();
        for (List<String> pair : lab.partitions()) {
            if (runningLabels.containsAll(pair)) {
                unreachablePeers
                        .computeIfAbsent(pair.get(0), unused -> new TreeSet<>())
                        .add(pair.get(1));
                unreachablePeers
                        .computeIfAbsent(pair.get(1), unused -> new TreeSet<>())
                        .add(pair.get(0));
            }
        }
        var serversByOtherSide = new TreeMap<String, TreeSet<String>>();
        unreachablePeers.forEach((server, peers) -> serversByOtherSide
                .computeIfAbsent(String.join(", ", peers), unused -> new TreeSet<>())
                .add(server));
        var lines = new TreeSet<String>();
        serversByOtherSide.forEach((otherSide, servers) -> {
            String side = String.join(", ", servers);
            lines.add(side.compareTo(otherSide) < 0 ? side + " | " + otherSide : otherSide + " | " + side);
        });
        return List.copyOf(lines);
    }

    /** Renders all labs as one JSON document, without their passwords. */
    public static String json(List<LabState> labs) {
        return JsonResult.lines(new LabsJson(labs.stream().map(LabView::toJson).toList()));
    }

    private static LabJson toJson(LabState lab) {
        Map<LocalServer, ProcessHandle> running = Processes.findRunning(lab.servers());
        return new LabJson(
                lab.name().text(),
                lab.topology(),
                Optional.ofNullable(lab.distance()),
                lab.servers().stream()
                        .map(server -> toJson(server, running.get(server)))
                        .toList(),
                lab.partitions());
    }

    private static ServerJson toJson(LocalServer server, @Nullable ProcessHandle process) {
        return new ServerJson(
                server.name(),
                server.role().title(),
                server.reportedCluster(),
                Optional.ofNullable(server.site()),
                server.version().toString(),
                process != null,
                Optional.ofNullable(process).map(ProcessHandle::pid),
                server.url(),
                server.log());
    }
}
