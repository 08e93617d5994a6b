package io.stretchc.importer.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.importer.ServerConf;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Deployment files in memory, and the servers that they describe. */
final class DeploymentFixture implements InputFiles {
    private final Map<String, String> texts = new TreeMap<>();
    private final Map<String, String> shell = new HashMap<>();
    private final ReadContext context = new ReadContext(this, shell::get);

    void write(String path, String text) {
        texts.put(path, text);
    }

    void export(String name, String value) {
        shell.put(name, value);
    }

    @Override
    public @Nullable String read(String path) {
        return texts.get(path);
    }

    @Override
    public List<String> list(String directory) {
        return texts.keySet().stream()
                .filter(path -> path.startsWith(directory + "/"))
                .toList();
    }

    /** Returns the servers of these files, for a Helm release named {@code r}. */
    List<DeployedServer> deploy(String... files) throws ConfException {
        var deployments = new Deployments(context, new ReleaseNaming(null, "r", null));
        for (String file : files) {
            deployments.add(file, Objects.requireNonNull(read(file)), Deployments.Origin.NAMED_BY_USER);
        }
        return deployments.findServers();
    }

    /** Returns the servers of these files with their configurations and command lines. */
    List<ServerConf> servers(String... files) throws ConfException {
        var servers = new ArrayList<ServerConf>();
        for (DeployedServer server : deploy(files)) {
            ConfBlock conf =
                    server.createReader(context).read(server.configurationOrigin(), server.configurationText());
            server.applyCommandLine(conf, context);
            servers.add(ServerConf.of(server, conf));
        }
        return servers;
    }

    /** Asserts that the files describe one server with this configuration, and that nothing is unverified. */
    void assertMeans(String configuration, String... files) throws ConfException {
        ConfBlock expected = ConfNormalizer.normalize(ConfReader.standalone().read("", configuration));
        assertThat(servers(files)).extracting(ServerConf::settings).containsExactly(expected);
        assertThat(unverified()).isEmpty();
    }

    /** Returns the problem of each unverified part. */
    List<String> unverified() {
        return context.unverified().stream().map(UnverifiedPart::problem).toList();
    }
}
