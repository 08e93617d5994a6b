package io.stretchc.application.apply;

import io.stretchc.application.session.Console;
import io.stretchc.cluster.status.DisplayedArgument;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.topology.Tag;
import io.stretchc.nats.ContextStore;
import io.stretchc.nats.CredentialsException;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Completes the instructions of a manual step with what only {@code apply} knows. A plan is portable, so its text has
 * two placeholders: {@code OUT/} for the directory of the compiled files, and a {@code --context} option for the
 * credentials of the {@code nats} CLI.
 */
record ManualStepRenderer(Console console, ApplyOptions options, ClusterModel cluster) {
    /**
     * The plan's explanation of {@code OUT/}, which is dropped together with the placeholder. A plan file stores
     * instructions only as text, so it has to be cut out. Saved plans contain this wording: when it changes, the former
     * one must still be recognised.
     */
    private static final Pattern OUT_EXPLANATION =
            Pattern.compile(", where OUT is the output directory of `stretchc compile`( or `stretchc arbiter`)?,?");

    private static final Pattern CONTEXT_OPTION = Pattern.compile(" --context='?([^' `]+)'?");

    String render(Step step) {
        Path helmValues = Path.of(options.out(), cluster.directory(), "helm");
        String instructions = fillPlaceholders(step.byHand().instructions());
        if (installsCompiledFileUnchanged(step.action()) && Files.isDirectory(helmValues)) {
            return "on Kubernetes, run `helm upgrade` with the values in " + Messages.quote(helmValues)
                    + ". Otherwise: " + instructions;
        }
        return instructions;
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

    private String fillPlaceholders(String text) {
        String withDirectory = OUT_EXPLANATION.matcher(text).replaceFirst("").replace("OUT/", options.out() + "/");
        Matcher contextOption = CONTEXT_OPTION.matcher(withDirectory);
        if (!contextOption.find()) {
            return withDirectory;
        }
        CliCredentials credentials = chooseCredentials(contextOption.group(1));
        return contextOption.replaceAll(Matcher.quoteReplacement(credentials.arguments()))
                + credentials
                        .passwordVariable()
                        .map(name -> ". The command reads the password from the environment variable "
                                + Messages.quote(name))
                        .orElse("");
    }

    /** The arguments that authenticate a {@code nats} command, and the environment variable that they rely on. */
    private record CliCredentials(String arguments, Optional<String> passwordVariable) {}

    /** Prefers the credentials of {@code apply} itself, then an installed context, then the compiled context file. */
    private CliCredentials chooseCredentials(String contextName) {
        if (options.connection().hasIdentity()) {
            return new CliCredentials(options.connection().toNatsCliArguments(), Optional.empty());
        }
        if (Stream.of("NATS_CONTEXT", "NATS_USER", "NATS_CREDS", "NATS_NKEY")
                .anyMatch(console.environment()::containsKey)) {
            return new CliCredentials("", Optional.empty());
        }
        Path compiled = Path.of(options.out(), cluster.directory(), "contexts", contextName + ".json");
        if (isContextInstalled(contextName) || !Files.exists(compiled)) {
            return new CliCredentials(" --context=" + DisplayedArgument.quote(contextName), Optional.empty());
        }
        return new CliCredentials(
                " --context=" + DisplayedArgument.quote(compiled.toString()), findPasswordVariable(contextName));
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
