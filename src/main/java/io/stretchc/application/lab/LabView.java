package io.stretchc.application.lab;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.Processes;
import io.stretchc.lab.process.Distance;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.render.Columns;
import io.stretchc.render.Screen;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints labs and their processes as text and JSON. The state of the clusters is shown by an observation. */
public final class LabView {
    private LabView() {}

    /** Returns a table for each lab, without reserves that were never started. */
    public static String text(List<LabState> labs, Screen screen) {
        return labs.isEmpty()
                ? "no lab on this machine\n"
                : labs.stream().map(l -> text(l, screen)).collect(Collectors.joining("\n"));
    }

    private static String text(LabState lab, Screen screen) {
        Map<LocalServer, ProcessHandle> running = Processes.of(lab.servers());
        Columns table = screen.table().add("server", "role", "site", "version", "state", "pid", "address");
        for (LocalServer server : listedServers(lab.servers(), running.keySet())) {
            ProcessHandle process = running.get(server);
            table.add(
                    server.name().text(),
                    server.role().title(),
                    server.place(),
                    server.version().toString(),
                    process == null ? "stopped" : "running",
                    process == null ? "-" : Long.toString(process.pid()),
                    server.host() + ":" + server.client());
        }
        Distance distance = lab.distance();
        return Messages.text(
                        "lab %s: %s [server runs|servers run], made from %s",
                        lab.name(), running.size(), lab.topology())
                + "\n"
                + (distance == null
                        ? ""
                        : "distance between sites: " + distance.text() + "; clients: "
                                + String.join(" ", lab.clientCommandPrefix()) + " COMMAND\n")
                + table.text("  ")
                + describePartitions(lab, running.keySet()).stream()
                        .map(c -> "cut: " + c + "\n")
                        .collect(Collectors.joining());
    }

    /** What runs, and servers that do not: neither under their own configuration nor still under that of a replacement. */
    static List<LocalServer> listedServers(List<LocalServer> all, Collection<LocalServer> running) {
        return all.stream()
                .filter(s -> running.contains(s)
                        || (s.role() == Role.SERVER
                                && running.stream().noneMatch(r -> r.label().equals(s.label()))))
                .toList();
    }

    /** Returns the cuts between running servers; servers that are cut from the same others are grouped. */
    private static List<String> describePartitions(LabState lab, Collection<LocalServer> running) {
        var names = new TreeSet<String>();
        running.forEach(s -> names.add(s.label()));
        var unreachablePeers = new TreeMap<String, TreeSet<String>>();
        for (List<String> cut : lab.cuts()) {
            if (names.containsAll(cut)) {
                unreachablePeers
                        .computeIfAbsent(cut.get(0), n -> new TreeSet<>())
                        .add(cut.get(1));
                unreachablePeers
                        .computeIfAbsent(cut.get(1), n -> new TreeSet<>())
                        .add(cut.get(0));
            }
        }
        var sides = new TreeMap<String, TreeSet<String>>();
        unreachablePeers.forEach(
                (name, otherSide) -> sides.computeIfAbsent(String.join(", ", otherSide), n -> new TreeSet<>())
                        .add(name));
        var lines = new TreeSet<String>();
        sides.forEach((otherSide, thisSide) -> {
            String thisSideText = String.join(", ", thisSide);
            lines.add(
                    thisSideText.compareTo(otherSide) < 0
                            ? thisSideText + " | " + otherSide
                            : otherSide + " | " + thisSideText);
        });
        return List.copyOf(lines);
    }

    /** Returns one JSON document for all labs, without their passwords. */
    public static String json(List<LabState> labs) {
        return JsonResult.lines(fields("labs", all(labs, LabView::json)));
    }

    private static Map<String, @Nullable Object> json(LabState lab) {
        Map<LocalServer, ProcessHandle> running = Processes.of(lab.servers());
        return fields(
                "name", lab.name(),
                "topology", lab.topology(),
                "distance", Optional.ofNullable(lab.distance()),
                "servers", all(lab.servers(), s -> json(s, running.get(s))),
                "cuts", lab.cuts());
    }

    private static Map<String, @Nullable Object> json(LocalServer s, @Nullable ProcessHandle process) {
        return fields(
                "name", s.name(),
                "role", s.role().title(),
                "cluster", s.cluster(),
                "site", Optional.ofNullable(s.site()),
                "version", s.version().toString(),
                "running", process != null,
                "pid", Optional.ofNullable(process).map(ProcessHandle::pid),
                "url", s.url(),
                "log", s.log());
    }
}
