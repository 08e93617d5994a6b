package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.driver.ManualInstructions;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.nats.ContextStore;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.manual.HostInstructions;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Words the instructions of a manual step with what only {@code apply} knows: the directory of the compiled files, and
 * the credentials for the {@code nats} CLI.
 */
record ManualStepRenderer(Console console, ApplyOptions options, ClusterModel cluster, ServerVersion version)
        implements ManualInstructions {
    @Override
    public Optional<String> describeStart(StartServer action) {
        return findModel(action)
                .map(model -> addHelmAdvice(action, hostInstructions().start(model, action)));
    }

    @Override
    public Optional<String> describeRetag(RetagServer action) {
        String instructions = findModel(action)
                .map(model -> hostInstructions().retag(model, action))
                .orElseGet(() -> hostInstructions().retagOnHost(action));
        return Optional.of(addHelmAdvice(action, instructions + describePasswordVariable()));
    }

    @Override
    public Optional<String> describeConfigure(ConfigureServer action) {
        String note = action.restart() ? "" : describePasswordVariable();
        return findModel(action)
                .map(model -> addHelmAdvice(action, hostInstructions().configure(model, action) + note));
    }

    @Override
    public Optional<String> describeDeployment(ConfigureServer action) {
        return findModel(action)
                .map(model -> addHelmAdvice(action, hostInstructions().deploy(model, action)));
    }

    @Override
    public Optional<String> describeReload(ServerName server) {
        return Optional.of(
                "reload server " + server + ": " + hostInstructions().reload(server) + describePasswordVariable());
    }

    /** A stand-in has the name of its original, which comes first and is meant unless the action has a role. */
    private Optional<ServerModel> findModel(Action.OnServer action) {
        return cluster.all()
                .filter(model -> model.name().equals(action.server()))
                .filter(model -> action.role() == null || model.role() == action.role())
                .findFirst();
    }

    private HostInstructions hostInstructions() {
        var workstation = new HostInstructions.Workstation(
                options.out(), chooseCredentials().arguments());
        return HostInstructions.forApply(cluster, version, workstation);
    }

    private String describePasswordVariable() {
        return chooseCredentials()
                .passwordVariable()
                .filter(name -> hostInstructions().reloadsByRequest())
                .map(name -> ". The command reads the password from the environment variable " + Messages.quote(name))
                .orElse("");
    }

    private String addHelmAdvice(Action.OnServer action, String instructions) {
        var helm = new HelmInstructions(Path.of(options.out(), cluster.directory(), "helm"));
        return findModel(action)
                .filter(model -> installsCompiledFileUnchanged(action))
                .flatMap(model -> helm.describe(model, action))
                .map(advice -> "on Kubernetes, " + advice + ". Otherwise: " + instructions)
                .orElse(instructions);
    }

    /** The Helm values have the topology's tags, so they cannot stand for a configuration with temporary tags. */
    private boolean installsCompiledFileUnchanged(Action action) {
        Optional<List<String>> tags = action.configuredTags();
        if (tags.isEmpty()) {
            return action.startedServer() != null;
        }
        return cluster.all()
                .anyMatch(server ->
                        server.name().equals(action.server()) && Tag.areEquivalent(tags.get(), server.tags()));
    }

    /** The arguments that authenticate a {@code nats} command, and the environment variable that they rely on. */
    private record CliCredentials(String arguments, Optional<String> passwordVariable) {}

    /** Prefers the credentials of {@code apply} itself, then an installed context, then the compiled context file. */
    private CliCredentials chooseCredentials() {
        if (options.connection().hasIdentity()) {
            return new CliCredentials(options.connection().toNatsCliArguments(), Optional.empty());
        }
        if (Stream.of("NATS_CONTEXT", "NATS_USER", "NATS_CREDS", "NATS_NKEY")
                .anyMatch(console.environment()::containsKey)) {
            return new CliCredentials("", Optional.empty());
        }
        String contextName = HostInstructions.systemContext(cluster);
        Path compiled = Path.of(options.out(), cluster.directory(), "contexts", contextName + ".json");
        if (isContextInstalled(contextName) || !Files.exists(compiled)) {
            return new CliCredentials("--context=" + DisplayedArgument.quote(contextName), Optional.empty());
        }
        return new CliCredentials(
                "--context=" + DisplayedArgument.quote(compiled.toString()), findPasswordVariable(contextName));
    }

    private boolean isContextInstalled(String name) {
        try {
            new ContextStore(console.environment()).load(name);
            return true;
        } catch (CredentialsException e) {
            return false;
        }
    }

    /** A compiled context has no password, only the name of the variable that holds it. */
    private Optional<String> findPasswordVariable(String contextName) {
        return cluster.access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .filter(user -> user.context() != null && user.context().name().equals(contextName))
                .flatMap(user -> Stream.ofNullable(user.passwordVariable()))
                .findFirst();
    }
}
