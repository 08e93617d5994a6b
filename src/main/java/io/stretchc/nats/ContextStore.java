package io.stretchc.nats;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Directories;
import io.stretchc.platform.text.Messages;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads contexts of the {@code nats} CLI: {@code nats/context/NAME.json} below {@code XDG_CONFIG_HOME}, otherwise below
 * {@code ~/.config}. The file {@code nats/context.txt} names the selected one.
 */
public record ContextStore(Map<String, String> environment) {
    private static final List<String> UNSUPPORTED_FIELDS = List.of("socks_proxy", "nsc", "windows_cert_store");

    /** Returns the name of the selected context. */
    public Optional<String> selected() {
        Path file = configDirectory().map(h -> h.resolve("context.txt")).orElse(null);
        try {
            return file == null || !Files.isRegularFile(file)
                    ? Optional.empty()
                    : Optional.of(CredentialFile.read("file", file.toString()).strip())
                            .filter(n -> !n.isEmpty());
        } catch (CredentialsException e) {
            return Optional.empty(); // no context is selected, as in the CLI
        }
    }

    /** Loads a context by name, or by the path of a {@code .json} file. */
    public ConnectionSettings load(String name) throws CredentialsException {
        return load(name, null);
    }

    /**
     * Loads a context by name or path.
     *
     * @param password replaces the password of the context's user; null to keep it
     */
    public ConnectionSettings load(String name, @Nullable String password) throws CredentialsException {
        String file = findFile(name);
        return parseContext(name, CredentialFile.read("context file", file), password);
    }

    /** Parses the JSON of a context that is not stored in a file. */
    public ConnectionSettings parse(String name, String context) throws CredentialsException {
        return parseContext(name, context, null);
    }

    private ConnectionSettings parseContext(String name, String text, @Nullable String password)
            throws CredentialsException {
        var resolver = new ContextFieldResolver("context " + Messages.quote(name), environment);
        JsonNode context = parseJson(resolver, text);
        for (String field : UNSUPPORTED_FIELDS) {
            if (!textField(context, field).isEmpty()) {
                throw resolver.invalid("`" + field + "` is not supported\n\n" + ContextFieldResolver.USE_OPTIONS);
            }
        }
        String urls = textField(context, "url");
        String domain = textField(context, "jetstream_domain");
        String prefix = textField(context, "jetstream_api_prefix");
        String inbox = textField(context, "inbox_prefix");
        List<String> addresses = ConnectionSettings.splitUrls(urls.isEmpty() ? "nats://127.0.0.1:4222" : urls);
        Credentials credentials = resolver.readCredentials(
                f -> password != null && f.equals("password") ? password : textField(context, f));
        boolean tlsFirst = context.path("tls_first").asBoolean();
        var tls = new TlsFiles(
                pathField(resolver, context, "ca"),
                pathField(resolver, context, "cert"),
                pathField(resolver, context, "key"),
                null,
                tlsFirst);
        String defaultPrefix = domain.isEmpty() ? ConnectionSettings.DEFAULT_API_PREFIX : "$JS." + domain + ".API";
        String apiPrefix = prefix.isEmpty() ? defaultPrefix : prefix;
        return new ConnectionSettings(
                addresses, credentials, tls, inbox.isEmpty() ? null : inbox, apiPrefix, Tunnels.NONE);
    }

    private String findFile(String name) throws CredentialsException {
        if (name.endsWith(".json") && isFile(name)) {
            return name;
        }
        if (name.isEmpty() || name.contains("..") || name.matches("(?s).*[/\\\\\0].*")) {
            throw new CredentialsException(
                    Messages.quote(name) + " is neither a context name nor an existing .json file");
        }
        Path home = configDirectory()
                .orElseThrow(() -> new CredentialsException("cannot locate the nats CLI contexts: HOME is not set"));
        Path file = home.resolve("context").resolve(name + ".json");
        if (!Files.isRegularFile(file)) {
            List<String> known = Directories.list(home.resolve("context")).stream()
                    .map(f -> f.getFileName().toString())
                    .filter(f -> f.endsWith(".json"))
                    .map(f -> f.substring(0, f.length() - ".json".length()))
                    .sorted()
                    .toList();
            String hint = NameSuggester.didYouMean(name, known);
            throw new CredentialsException("context " + Messages.quote(name) + " not found\n\nAvailable contexts: "
                    + Messages.quoteAll(known) + "." + hint);
        }
        return file.toString();
    }

    private static boolean isFile(String name) {
        try {
            return Files.exists(Path.of(name));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private Optional<Path> configDirectory() {
        return Directories.findXdgBase(environment, "XDG_CONFIG_HOME", ".config")
                .map(d -> d.resolve("nats"));
    }

    /** Reads credentials from command-line options, keyed and interpreted like the fields of a context. */
    public Credentials parseCredentials(Map<String, String> options) throws CredentialsException {
        return new ContextFieldResolver("the given credentials", environment)
                .readCredentials(f -> options.getOrDefault(f, ""));
    }

    private static JsonNode parseJson(ContextFieldResolver resolver, String text) throws CredentialsException {
        try {
            JsonNode tree = JsonText.parse(text);
            if (!tree.isObject()) {
                throw resolver.invalid("it is not a JSON object");
            }
            return tree;
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw resolver.invalid("invalid JSON at line " + line);
        }
    }

    private static @Nullable String pathField(ContextFieldResolver resolver, JsonNode context, String field) {
        String path = resolver.expandPath(textField(context, field));
        return path.isEmpty() ? null : path;
    }

    private static String textField(JsonNode context, String field) {
        return Objects.toString(context.path(field).textValue(), "");
    }
}
