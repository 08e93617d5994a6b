package io.stretchc.driver;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.ConfigCompiler;
import io.stretchc.compiler.compile.ConfigFile;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Tag;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The configuration of a server, and what it needs besides on its host.
 *
 * @param variables the environment variables that it reads
 * @param includes the secret files that it includes, by their paths relative to the directory of the cluster
 * @param files the certificates, keys and credentials that it refers to, by their paths in the configuration
 * @param definesVariables whether it includes a file at the top level, which may define the variables instead
 */
public record CompiledServer(
        ServerModel model,
        String configuration,
        String accounts,
        SortedSet<String> variables,
        SortedSet<String> includes,
        SortedSet<String> files,
        boolean definesVariables) {
    private static final Set<String> FILE_SETTINGS =
            Set.of("cert_file", "key_file", "ca_file", "credentials", "operator");

    /** An operator may be given as a file, or as the JWT itself. */
    private static final String JWT_PREFIX = "eyJ";

    /** Compiles the servers and the standby servers that have a host. */
    public static List<CompiledServer> compileAll(ClusterModel cluster, ConfigCompiler compiler) {
        List<ServerModel> models = cluster.all().filter(ServerModel::isDeclared).toList();
        List<ConfigFile> configurations = compiler.servers(cluster, ServerModel::isDeclared);
        String accounts = compiler.accounts(cluster).text();
        return IntStream.range(0, models.size())
                .mapToObj(
                        index -> of(models.get(index), configurations.get(index).text(), accounts))
                .toList();
    }

    /** Compiles one server. */
    public static CompiledServer compile(ClusterModel cluster, ServerModel model, ConfigCompiler compiler) {
        return of(
                model,
                compiler.servers(cluster, model::equals).get(0).text(),
                compiler.accounts(cluster).text());
    }

    /** Returns this server with the text of other accounts; empty if that cannot be parsed. */
    public Optional<CompiledServer> withAccounts(String otherAccounts) {
        try {
            return Optional.of(parse(model, configuration, otherAccounts));
        } catch (ConfException e) {
            return Optional.empty();
        }
    }

    private static CompiledServer of(ServerModel model, String configuration, String accounts) {
        try {
            return parse(model, configuration, accounts);
        } catch (ConfException e) {
            throw new IllegalStateException("a compiled configuration cannot be read", e);
        }
    }

    private static CompiledServer parse(ServerModel model, String configuration, String accounts) throws ConfException {
        ConfReader reader = ConfReader.forCompiled(accounts, variable -> null);
        ConfBlock settings = reader.read(model.configPath(), configuration);
        var files = new TreeSet<String>();
        settings.visit((parent, name, value) -> {
            if (FILE_SETTINGS.contains(name) && value instanceof String path && !path.startsWith(JWT_PREFIX)) {
                files.add(path);
            }
        });
        var includes = new TreeSet<String>();
        reader.missingIncludes()
                .keySet()
                .forEach(path -> includes.add(
                        Path.of("/").resolve(path).normalize().toString().substring(1)));
        return new CompiledServer(
                model,
                configuration,
                accounts,
                SettingChanges.environmentVariables(settings),
                includes,
                files,
                settings.containsKey("include"));
    }

    public ServerLocation location() {
        return ServerLocation.of(model);
    }

    public String host() {
        return model.host();
    }

    public String configurationWith(List<String> tags) {
        return Tag.areEquivalent(tags, model.tags())
                ? configuration
                : TagsLine.withTags(configuration, tags).orElseThrow();
    }
}
