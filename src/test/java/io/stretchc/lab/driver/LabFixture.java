package io.stretchc.lab.driver;

import io.stretchc.Topologies;
import io.stretchc.binary.Origin;
import io.stretchc.binary.ServerBinary;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.driver.process.LocalServer;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.Lab;
import io.stretchc.lab.process.LabHome;
import io.stretchc.lab.process.LabName;
import io.stretchc.lab.process.LabSpec;
import io.stretchc.language.topology.ServerVersion;
import java.nio.file.Path;
import java.util.Map;

/**
 * A lab of the stretched cluster with no running server.
 *
 * @param server the first server of site us
 */
public record LabFixture(LocalServer server, LabDriver driver) {
    private static final LabName NAME = new LabName("test");

    private static final LabSpec.Secrets SECRETS = new LabSpec.Secrets("password", new LabSpec.UserKey("SEED", "UKEY"));

    /** Creates the lab below a directory. */
    public static LabFixture of(Path directory, Path binary, int firstPort) throws LocalServerException {
        return of(directory, binary, firstPort, "us_1");
    }

    /** Creates a lab in which the first server of site us has the given name. */
    public static LabFixture of(Path directory, Path binary, int firstPort, String serverName)
            throws LocalServerException {
        LabHome home =
                LabHome.of(Map.of("STRETCHC_STATE", directory.resolve("state").toString()));
        var plan = new LabSpec(
                NAME,
                directory.resolve("topology.yaml"),
                Topologies.resolve(Topologies.STRETCH.replace("us_1", serverName)),
                firstPort,
                /* useNamespaces= */ false,
                null,
                model -> new ServerBinary(binary, new ServerVersion(2, 10, 27), Origin.PATH),
                new ConfigCompiler(Topologies.templates())::compile,
                SECRETS);
        try (Lab lab = Lab.createOrOpen(home, plan, Map.of()).lab()) {
            LocalServer first = lab.state().servers().stream()
                    .filter(s -> s.name().text().equals(serverName))
                    .findFirst()
                    .orElseThrow();
            return new LabFixture(
                    first,
                    new LabDriver(home, NAME, "STRETCH", Map.of(), directory.resolve("copies"), v -> Path.of("none")));
        }
    }
}
