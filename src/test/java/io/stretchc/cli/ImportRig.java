package io.stretchc.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.Topologies;
import io.stretchc.application.session.Terminal;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ResolvedTopology;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Imports files in a directory with the command line, and compiles the result. */
record ImportRig(Path directory, Map<String, String> environment) {
    static final String TOPOLOGY = "topology.yaml";

    /** The exit code of a command, and its messages without line breaks. */
    record Result(int code, String messages) {}

    ImportRig(Path directory) {
        this(directory, Map.of());
    }

    Path write(String file, String text) throws IOException {
        Path path = directory.resolve("in").resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text);
    }

    /** Imports all written files, unless the arguments name some. */
    Result runImport(String... arguments) {
        var all = new ArrayList<>(List.of("import", "-o", path(TOPOLOGY), "--secrets", path("secrets")));
        all.addAll(List.of(arguments));
        if (arguments.length == 0 || arguments[0].startsWith("--")) {
            all.add(path("in"));
        }
        return run(all.toArray(String[]::new));
    }

    ResolvedTopology importEquivalent(String... arguments) throws IOException {
        Result result = runImport(arguments);
        assertThat(result.code()).as("%s%n%s", result, read(TOPOLOGY)).isZero();
        return topology();
    }

    ResolvedTopology topology() throws IOException {
        return Topologies.resolve(read(TOPOLOGY));
    }

    String read(String file) throws IOException {
        return Files.exists(directory.resolve(file)) ? Files.readString(directory.resolve(file)) : "";
    }

    /** Returns what a server reads from its compiled file and the imported secrets. */
    ConfBlock compiled(String server) throws IOException, ConfException {
        var files = new TreeMap<>(Topologies.compile(read(TOPOLOGY)));
        String name = topology().backbone().directory();
        try (Stream<Path> secrets = Files.list(directory.resolve("secrets"))) {
            for (Path secret : secrets.toList()) {
                files.put(name + "/secrets/" + secret.getFileName(), Files.readString(secret));
            }
        }
        String file = name + "/servers/" + server + ".conf";
        return new ConfReader(path -> files.get(Path.of(path).normalize().toString()), environment::get)
                .read(file, Objects.requireNonNull(files.get(file)));
    }

    String path(String file) {
        return directory.resolve(file).toString();
    }

    Result run(String... arguments) {
        var messages = new StringWriter();
        var writer = new PrintWriter(messages);
        int code = Main.run(writer, writer, InputStream.nullInputStream(), environment, Terminal.NONE, arguments);
        return new Result(code, messages.toString().replaceAll("\\s+", " "));
    }
}
