package io.stretchc.nats;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.system.Directories;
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
public record Contexts(Map<String, String> environment) {
    private static final List<String> NOT_HERE = List.of("socks_proxy", "nsc", "windows_cert_store");

    /** Returns the name of the selected context. */
    public Optional<String> selected() {
        Path file = home().map(h -> h.resolve("context.txt")).orElse(null);
        try {
            return file == null || !Files.isRegularFile(file)
                    ? Optional.empty()
                    : Optional.of(TextFile.read("file", file.toString()).strip())
                            .filter(n -> !n.isEmpty());
        } catch (CredentialsException e) {
            return Optional.empty(); // no context is selected, as in the CLI
        }
    }

    /** Loads a context by name, or by the path of a {@code .json} file. */
    public Login load(String name) throws CredentialsException {
        return load(name, null);
    }

    /**
     * Loads a context by name or path.
     *
     * @param password replaces the password of the context's user; null to keep it
     */
    public Login load(String name, @Nullable String password) throws CredentialsException {
        String file = file(name);
        return login(name, TextFile.read("context file", file), password);
    }

    /** Parses the JSON of a context that is not stored in a file. */
    public Login of(String name, String context) throws CredentialsException {
        return login(name, context, null);
    }

    private Login login(String name, String text, @Nullable String password) throws CredentialsException {
        var fields = new References("The context " + Messages.of(name), environment);
        JsonNode context = tree(fields, text);
        for (String field : NOT_HERE) {
            if (!text(context, field).isEmpty()) {
                throw fields.odd("its " + field + " is not supported by stretchc; pass the login with flags");
            }
        }
        String urls = text(context, "url");
        String domain = text(context, "jetstream_domain");
        String prefix = text(context, "jetstream_api_prefix");
        String inbox = text(context, "inbox_prefix");
        List<String> addresses = Login.addresses(urls.isEmpty() ? "nats://127.0.0.1:4222" : urls);
        Credentials credentials =
                fields.credentials(f -> password != null && f.equals("password") ? password : text(context, f));
        boolean first = context.path("tls_first").asBoolean();
        var tls = new TlsFiles(
                path(fields, context, "ca"), path(fields, context, "cert"), path(fields, context, "key"), null, first);
        String defaultPrefix = domain.isEmpty() ? Login.JETSTREAM : "$JS." + domain + ".API";
        String api = prefix.isEmpty() ? defaultPrefix : prefix;
        return new Login(addresses, credentials, tls, inbox.isEmpty() ? null : inbox, api);
    }

    private String file(String name) throws CredentialsException {
        if (name.endsWith(".json") && isFile(name)) {
            return name;
        }
        if (name.isEmpty() || name.contains("..") || name.matches("(?s).*[/\\\\\0].*")) {
            throw new CredentialsException("There is no context " + Messages.of(name)
                    + ": this is neither the name of a context nor a .json file.");
        }
        Path home = home().orElseThrow(
                        () -> new CredentialsException("The directory of contexts is unknown: HOME is not set."));
        Path file = home.resolve("context").resolve(name + ".json");
        if (!Files.isRegularFile(file)) {
            List<String> known = Directories.list(home.resolve("context")).stream()
                    .map(f -> f.getFileName().toString())
                    .filter(f -> f.endsWith(".json"))
                    .map(f -> f.substring(0, f.length() - ".json".length()))
                    .sorted()
                    .toList();
            String hint = Nearest.question(name, known);
            throw new CredentialsException(
                    "There is no context " + Messages.of(name) + "; there are: " + Messages.all(known) + "." + hint);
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

    private Optional<Path> home() {
        return Directories.of(environment, "XDG_CONFIG_HOME", ".config").map(d -> d.resolve("nats"));
    }

    /** Reads credentials from command-line options, keyed and interpreted like the fields of a context. */
    public Credentials credentials(Map<String, String> options) throws CredentialsException {
        return new References("The login of the options", environment).credentials(f -> options.getOrDefault(f, ""));
    }

    private static JsonNode tree(References fields, String text) throws CredentialsException {
        try {
            JsonNode tree = JsonText.read(text);
            if (!tree.isObject()) {
                throw fields.odd("it is not a JSON object");
            }
            return tree;
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : e.getLocation().getLineNr();
            throw fields.odd("it is not JSON, see line " + line);
        }
    }

    private static @Nullable String path(References fields, JsonNode context, String field) {
        String path = fields.path(text(context, field));
        return path.isEmpty() ? null : path;
    }

    private static String text(JsonNode context, String field) {
        return Objects.toString(context.path(field).textValue(), "");
    }
}
