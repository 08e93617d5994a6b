package io.stretchc.driver.ssh;

import static io.stretchc.driver.SimulatedServers.FATAL_LIMIT;
import static io.stretchc.driver.SimulatedServers.limitIn;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A host with one server, named like it, that performs the calls of a {@link HostScript}. */
final class SimulatedHost {
    private static final int ALREADY_RUNNING = 21;
    private static final int START_FAILED = 22;

    final Map<String, String> losses = new TreeMap<>();
    final Map<String, String> variableDigests = new TreeMap<>();
    int runningLimit;
    int boots;
    boolean isReadOnly;
    boolean isStuck;

    private final String name;
    private String current = "";
    private String previous = "";
    private String staged = "";
    private String changedBy = "";
    private String rebootedBy = "";
    private String plan = "";

    SimulatedHost(String name) {
        this.name = name;
    }

    int installedLimit() {
        return limitIn(current);
    }

    /** Runs a script, and returns its exit code. */
    int run(String script, StringBuilder output) {
        for (String line : script.substring(script.lastIndexOf("\n{\n")).lines().toList()) {
            List<String> words = List.of(
                    line.replace("'", "").replaceFirst("^plan=", "plan ").split(" ", -1));
            int code = call(words.get(0), words.subList(1, words.size()), output);
            if (code != 0) {
                return code;
            }
        }
        return 0;
    }

    private int call(String function, List<String> arguments, StringBuilder output) {
        if (function.equals("fence_server") && (isReadOnly || isStuck)) {
            runningLimit = isStuck ? runningLimit : 0;
            return 1;
        }
        if (function.equals("record_loss") && isReadOnly) {
            return 1;
        }
        switch (function) {
            case "plan" -> plan = arguments.get(0);
            case "inspect_host" -> output.append(describe());
            case "begin_revision" -> staged = current;
            case "stage_file" -> stage(arguments.get(0), arguments.get(1));
            case "commit_revision" -> commit();
            case "restore_previous_revision" -> restore();
            case "record_loss" -> losses.put(arguments.get(0), arguments.get(1));
            case "stop_server", "fence_server" -> runningLimit = 0;
            case "reboot_host" -> reboot();
            case "report_reboot" ->
                output.append(rebootedBy.equals(plan) ? "[reboot]\nrequested true\nfinished true\n" : "[reboot]\n");
            case "exit_if_running" -> {
                return runningLimit == 0 ? 0 : ALREADY_RUNNING;
            }
            case "start_server", "restart_server", "resume_server" -> {
                runningLimit = installedLimit() == FATAL_LIMIT ? 0 : installedLimit();
                return runningLimit == 0 ? START_FAILED : 0;
            }
            default -> {
                // It changes nothing that is simulated.
            }
        }
        return 0;
    }

    private void stage(String path, String base64) {
        if (path.equals(HostLayout.CONFIGURATION)) {
            staged = new SecretContent(base64).text();
        }
    }

    private void commit() {
        if (!staged.equals(current)) {
            previous = current;
            current = staged;
            changedBy = plan;
        }
    }

    private void restore() {
        if (!previous.isEmpty()) {
            current = previous;
            previous = "";
        }
    }

    private void reboot() {
        rebootedBy = plan;
        runningLimit = 0;
        boots++;
    }

    private String describe() {
        var report = new StringBuilder("[host]\nsystemd 252\nbinary 2.12.15 /nats-server\n");
        losses.forEach((server, epoch) -> report.append("lost " + server + " " + epoch + "\n"));
        if (!current.isEmpty()) {
            report.append("[server %s]\nmanaged true\nenabled true\nname %s\nsite %s\nconfiguration %s\n"
                    .formatted(name, HostScript.encode(name), HostScript.encode("site"), HostScript.encode(current)));
            report.append(runningLimit == 0 ? "" : "running true\n");
            variableDigests.forEach((variable, digest) -> report.append("variable " + variable + " " + digest + "\n"));
            report.append(previous.isEmpty() ? "" : "changed-by " + changedBy + "\n");
        }
        return report.toString();
    }
}
