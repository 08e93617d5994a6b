package io.stretchc.bench;

import io.stretchc.real.Binaries;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Starts commands that find {@code nats-server} on their path, and have {@code STRETCHC} and {@code BENCH_PASSWORD}. */
record BenchShell(Path directory, Path launcher, String version) {
    /** Starts a command in the directory, with its output in {@code NAME.log}. */
    Process start(String name, Map<String, String> variables, String... command) throws IOException {
        var builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(name + ".log").toFile());
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(variable -> variable.startsWith("NATS_"));
        environment.put("PATH", Binaries.of(version).getParent() + File.pathSeparator + environment.get("PATH"));
        environment.put("STRETCHC_STATE", directory.resolve("state").toString());
        environment.put("STRETCHC", launcher.toString());
        environment.put("BENCH_PASSWORD", TwoSites.PASSWORD);
        environment.putAll(variables);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }
}
