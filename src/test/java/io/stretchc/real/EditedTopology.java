package io.stretchc.real;

import io.stretchc.real.EditedStream.Form;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A topology before and after some {@link TopologyEdit edits}. Site {@code a} has three servers, and {@code b} may have some. These
 * share a unique tag, so that a stream survives their loss. */
final class EditedTopology {
    static final int FIRST_OF_B = 4;

    private static final String TEXT = """
            format: 1
            cluster: { name: C, server_version: "%s", unique_tag: "unique:", routes: { mode: full_mesh, <ROUTES> } }
            defaults:
              host: 127.0.0.1
              listen: 127.0.0.1
              store_dir: "data/{server}"
              limits: { <LIMITS> }
              extra: { <EXTRA> }
            lifecycle: { kind: process }
            sites: [%s]
            accounts: [
              { name: SYS, system: true, users: [{ user: sys, password: { env: NATS_ADMIN_PASSWORD } }] },
              { name: OPS, users: [{ user: ops, password: { env: NATS_APP_PASSWORD } }] },
              { name: APP, users: [{ user: app, password: { env: NATS_APP_PASSWORD } }, <USERS>], <APP> },
              <ACCOUNTS> ]
            streams: [<STREAMS>]
            <TOP>
            """;

    /** A place in the topology that takes entries. */
    enum Slot {
        ROUTES,
        LIMITS,
        EXTRA,
        USERS,
        APP,
        ACCOUNTS,
        STREAMS,
        TOP
    }

    private final class Side {
        final Map<Slot, List<String>> entries = new EnumMap<>(Slot.class);
        String version;
        int routePortOffset = 10;

        Side(String version) {
            this.version = version;
        }

        List<String> at(Slot slot) {
            return entries.computeIfAbsent(slot, key -> new ArrayList<>());
        }

        int routePortOf(int server) {
            return firstPort + routePortOffset + server;
        }

        String write() {
            String sites = site("a", 1, 3) + (size > 3 ? ", " + site("b", FIRST_OF_B, size) : "");
            String text = TEXT.formatted(version, sites);
            for (Slot slot : Slot.values()) {
                text = text.replace("<" + slot + ">", String.join(slot == Slot.TOP ? "\n" : ",\n    ", at(slot)));
            }
            return text;
        }

        private String site(String name, int first, int last) {
            return IntStream.rangeClosed(first, last)
                    .mapToObj(number -> "{ name: n%s, unique: n%s, ports: { client: %s, cluster: %s } }"
                            .formatted(number, Math.min(number, FIRST_OF_B), firstPort + number, routePortOf(number)))
                    .collect(Collectors.joining(
                            ", ", "{ name: %s, %s servers: [".formatted(name, standbys.getOrDefault(name, "")), "] }"));
        }
    }

    final int firstPort;
    final int size;
    final List<EditedStream> streams = new ArrayList<>();
    final List<String> planOptions = new ArrayList<>();
    private final Side before;
    private final Side after;
    /** The keys that declare the standby servers of a site. */
    private final Map<String, String> standbys = new HashMap<>();

    EditedTopology(String version, int firstPort, int size) {
        this.firstPort = firstPort;
        this.size = size;
        before = new Side(version);
        after = new Side(version);
    }

    void remove(Slot slot, String entry) {
        before.at(slot).add(entry);
    }

    void add(Slot slot, String entry) {
        after.at(slot).add(entry);
    }

    void change(Form from, Form to) {
        var stream = new EditedStream(from, to);
        streams.add(stream);
        remove(Slot.STREAMS, stream.declare(from));
        add(Slot.STREAMS, stream.declare(to));
    }

    void upgrade(String from, String to) {
        before.version = from;
        after.version = to;
    }

    void declareReplacements() {
        standbys.put("b", "replacements: 1,");
    }

    void declareArbiter() {
        standbys.put(
                "a",
                "arbiters: [{ name: n9, ports: { client: %s, cluster: %s } }],"
                        .formatted(firstPort + 9, firstPort + 19));
    }

    void moveRoutePorts() {
        after.routePortOffset += 10;
    }

    void planWith(String option) {
        planOptions.add(option);
    }

    String versionBefore() {
        return before.version;
    }

    String versionAfter() {
        return after.version;
    }

    List<Integer> routePortsBefore() {
        return IntStream.rangeClosed(1, size).mapToObj(before::routePortOf).toList();
    }

    List<Integer> routePortsAfter() {
        return IntStream.rangeClosed(1, size).mapToObj(after::routePortOf).toList();
    }

    String textBefore() {
        return before.write();
    }

    String textAfter() {
        return after.write();
    }
}
