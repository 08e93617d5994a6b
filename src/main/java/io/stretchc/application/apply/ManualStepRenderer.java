package io.stretchc.application.apply;

import io.stretchc.application.session.Connection;
import io.stretchc.application.session.Console;
import io.stretchc.cluster.status.ShownWord;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.Contexts;
import io.stretchc.nats.CredentialsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a plan says to a person, with what it does not know: the directory of the configurations, and a login for the commands of
 * the {@code nats} CLI that works beside {@code apply}.
 */
record ManualStepRenderer(Console console, ApplyOptions options, ClusterModel cluster)
        implements UnaryOperator<String> {
    private static final String WHERE =
            ", where OUT is the output directory of `stretchc compile`( or `stretchc arbiter`)?,?";
    private static final Pattern CONTEXT = Pattern.compile(" --context='?([^' `]+)'?");

    @Override
    public String apply(String text) {
        Matcher context = CONTEXT.matcher(text);
        String login = context.find() ? login(context.group(1)) : "";
        String shown = context.reset().replaceAll(Matcher.quoteReplacement(login));
        String known = shown.replaceFirst(WHERE, "");
        Path values = Path.of(options.out(), cluster.directory(), "helm");
        boolean chart = !known.equals(shown) && !known.contains("with the line") && Files.isDirectory(values);
        return (chart ? "for pods, `helm upgrade` with the values in " + Messages.of(values) + "; otherwise " : "")
                + known.replace("OUT/", options.out() + "/")
                + variable(login)
                        .map(v -> ". The command takes the password from the variable " + Messages.of(v))
                        .orElse("");
    }

    /** The options for the login of {@code apply}, or else a context that is there. */
    private String login(String name) {
        Connection own = options.connection();
        Map<String, String> environment = console.environment();
        if (Stream.of("--context", "--user", "--creds", "--nkey").anyMatch(own.options()::containsKey)) {
            return own.typed()
                    .replaceAll(" --(account-context|tls-name|lab) ('[^']*'|\\S+)", "")
                    .replaceAll(" --password-env (\\S+)", " --password \"\\$$1\"")
                    .replaceAll(" --password-file ('[^']*'|\\S+)", " --password \"\\$(cat $1)\"");
        }
        if (environment.keySet().stream().anyMatch(k -> k.matches("NATS_(CONTEXT|USER|CREDS|NKEY)"))) {
            return "";
        }
        Path compiled = Path.of(options.out(), cluster.directory(), "contexts", name + ".json");
        return " --context=" + ShownWord.of(installed(name) || !Files.exists(compiled) ? name : compiled.toString());
    }

    private boolean installed(String name) {
        try {
            new Contexts(console.environment()).load(name);
            return true;
        } catch (CredentialsException e) {
            return false;
        }
    }

    /** The variable with the password of a compiled context. */
    private Optional<String> variable(String login) {
        return cluster.access().accounts().stream()
                .flatMap(a -> a.users().stream())
                .filter(u ->
                        u.context() != null && login.endsWith("/" + u.context().name() + ".json"))
                .flatMap(u -> Stream.ofNullable(u.passwordVariable()))
                .findFirst();
    }
}
