package io.stretchc.application.session;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.Contexts;
import io.stretchc.nats.Credentials;
import io.stretchc.nats.CredentialsException;
import io.stretchc.nats.KeyFiles;
import io.stretchc.nats.Login;
import io.stretchc.nats.Logins;
import io.stretchc.nats.TlsFiles;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the logins that options, the environment and a topology provide. */
record LoginSearch(
        Connection given,
        Map<String, String> environment,
        @Nullable ResolvedTopology topology) {
    /** The environment variables that the nats CLI reads, by the option that wins over them. */
    private static final Map<String, String> VARIABLES = Map.of(
            "--server", "NATS_URL",
            "--context", "NATS_CONTEXT",
            "--user", "NATS_USER",
            "--password", "NATS_PASSWORD",
            "--creds", "NATS_CREDS",
            "--nkey", "NATS_NKEY",
            "--tlscert", "NATS_CERT",
            "--tlskey", "NATS_KEY",
            "--tlsca", "NATS_CA");

    /** The value of an option, or of its variable. */
    private @Nullable String value(String option) {
        String value = given.options().get(option);
        value = value == null ? variable(VARIABLES.getOrDefault(option, "")) : value;
        return value.isEmpty() ? null : value;
    }

    private @Nullable String value(String option, @Nullable String otherwise) {
        String value = value(option);
        return value == null ? otherwise : value;
    }

    private String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    /** Returns whether a login was asked for, rather than any that fits the topology. */
    boolean asked() {
        return given.tlsFirst()
                || Stream.of("--server --context --user --creds --nkey --tlscert --tlsca --tls-name".split(" ", -1))
                        .anyMatch(o -> value(o) != null);
    }

    /** The logins to a lab, if there is one, or else to another cluster. */
    Logins find(Optional<LabState> lab) throws CredentialsException {
        var wanting = new TreeMap<String, String>();
        TopologyLogins users = topology == null ? null : new TopologyLogins(topology.backbone(), environment, wanting);
        Optional<Logins> own = lab.isPresent()
                ? Optional.of(Labs.logins(lab.get(), cluster(lab.get().backbone())))
                : ownSystemLogin(users);
        Logins base = lab.isPresent() ? own.orElseThrow() : base(own);
        Login system = lab.isPresent() ? placed(base.system()) : changed(base.system());
        if (own.isEmpty() && !asked() && system.credentials() instanceof Credentials.None) {
            String missing = topology == null
                    ? null
                    : wanting.get(topology.backbone().access().system().orElse(""));
            throw new CredentialsException(
                    "There is no login to the cluster: no lab of this topology is running, and no context of the nats"
                            + " CLI is selected. "
                            + (missing == null ? "" : "For the topology's own users, " + missing + ". ")
                            + "You can also give --lab, --context, or --server with --user, --creds or --nkey.");
        }
        var accounts = new TreeMap<String, Login>();
        if (lab.isPresent()) {
            base.accounts().forEach((name, login) -> accounts.put(name, login.at(system.urls())));
        } else if (users != null) {
            accounts.putAll(users.accounts(system));
        }
        for (Map.Entry<String, String> e : given.accountContexts().entrySet()) {
            accounts.put(e.getKey(), new Contexts(environment).load(e.getValue()));
        }
        wanting.keySet().removeAll(accounts.keySet());
        return new Logins(system, accounts, wanting, base.origin());
    }

    /**
     * The login of a system user of the topology. A user without a context says nothing about TLS files, so the selected
     * context of the nats CLI takes precedence over it.
     */
    private Optional<Logins> ownSystemLogin(@Nullable TopologyLogins users) throws CredentialsException {
        if (users == null) {
            return Optional.empty();
        }
        Optional<Login> login = users.systemContext();
        if (login.isEmpty() && (asked() || new Contexts(environment).selected().isEmpty())) {
            login = users.systemUser();
        }
        return login.map(system -> new Logins(system, new TreeMap<>(), "the topology's system user"));
    }

    /** The cluster of a lab, also with the accounts that the topology is about to give it. */
    private LabState.Cluster cluster(LabState.Cluster lab) {
        var accounts = new TreeSet<>(lab.accounts());
        if (topology != null) {
            accounts.addAll(topology.backbone().access().served());
        }
        return new LabState.Cluster(lab.name(), lab.user(), lab.system(), List.copyOf(accounts));
    }

    /** The login that the options then change: a context, or one to the servers of the topology. */
    private Logins base(Optional<Logins> own) throws CredentialsException {
        var contexts = new Contexts(environment);
        String named = value("--context");
        if (named == null && own.isPresent()) {
            return own.get();
        }
        if (named == null && (topology == null || !asked())) {
            named = contexts.selected().orElse(null);
        }
        if (named != null) {
            return new Logins(contexts.load(named, secret()), new TreeMap<>(), "the context " + Messages.of(named));
        }
        List<String> urls = topology == null
                ? List.of("nats://127.0.0.1:4222")
                : topology.backbone().urls();
        return new Logins(new Login(urls, (String) null, null), new TreeMap<>(), "the options or the environment");
    }

    /** The same login at the servers that were asked for. */
    private Login placed(Login login) {
        String urls = value("--server");
        return urls == null ? login : login.at(Login.addresses(urls));
    }

    private Login changed(Login base) throws CredentialsException {
        Login login = placed(base);
        Credentials credentials = credentials(login.credentials() instanceof Credentials.None);
        TlsFiles tls = login.tls();
        return (credentials instanceof Credentials.None ? login : login.with(credentials))
                .with(new TlsFiles(
                        value("--tlsca", tls.ca()),
                        value("--tlscert", tls.cert()),
                        value("--tlskey", tls.key()),
                        value("--tls-name", tls.name()),
                        given.tlsFirst() || tls.first()));
    }

    /** What was given; as with the CLI, a JWT and a token in variables are only for a login that has nothing else. */
    private Credentials credentials(boolean open) throws CredentialsException {
        String name = value("--user");
        if (name != null) {
            String secret = secret();
            return secret == null ? new Credentials.Token(name) : new Credentials.UserPassword(name, secret);
        }
        return new Contexts(environment)
                .credentials(Map.of(
                        "creds", Objects.requireNonNullElse(value("--creds"), ""),
                        "nkey", Objects.requireNonNullElse(value("--nkey"), ""),
                        "user_jwt", open ? variable("NATS_JWT") : "",
                        "user_seed", variable("NATS_SEED"),
                        "token", open ? variable("NATS_TOKEN") : ""));
    }

    private @Nullable String secret() throws CredentialsException {
        String file = value("--password-file");
        String variable = value("--password-env");
        if (file != null) {
            return KeyFiles.password(file);
        }
        if (variable != null && variable(variable).isEmpty()) {
            throw new CredentialsException(
                    "The environment variable " + Messages.of(variable) + ", which --password-env names, is not set.");
        }
        return variable != null ? variable(variable) : value("--password");
    }
}
