package io.stretchc.importer;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.importer.deployment.DeploymentYaml;
import io.stretchc.importer.deployment.Deployments;
import io.stretchc.importer.deployment.InputFiles;
import io.stretchc.importer.deployment.ReadContext;
import io.stretchc.importer.deployment.ReleaseNaming;
import io.stretchc.importer.deployment.TopLevelKeys;
import io.stretchc.language.syntax.Inheritance;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.KnownVersions;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the kind of a file: by a signature in its content, then by its name, and last by trying to import it. */
public final class InputKindDetector {
    /** Matches the paths of Terraform's configurations, variables and states. */
    public static final Pattern TERRAFORM_NAME = Pattern.compile("(?i).*\\.(tf|tofu|tfvars|tfstate|tfplan)(\\.json)?");

    /** Matches the paths of files with environment variables. */
    public static final Pattern VARIABLES_NAME = Pattern.compile(".*\\.env|(.*/)?\\.env\\.[^/]+");

    private static final Pattern TEMPLATE_NAME = Pattern.compile("(?i).*\\.(j2|jinja2?|erb|tftpl|ctmpl|gotmpl)");

    /** nats-server reads some of these as blocks, so a template must not be parsed. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[{%]|[$%]\\{|<%");

    private static final Pattern CONFIGURATION_NAME = Pattern.compile(".*\\.(conf|cfg|config)");

    /** Matches top-level keys that deployment files have and topologies do not. */
    private static final Pattern DEPLOYMENT_KEY = Pattern.compile("(?m)^(apiVersion|kind|config|services):");

    private record Signature<T>(InputKind kind, Predicate<T> test) {}

    private static final List<Signature<Set<String>>> KEYS = List.of(
            withKeys(InputKind.TOPOLOGY, "format", "sites"),
            withKeys(InputKind.JOURNAL, "n", "event"),
            withKeys(InputKind.SNAPSHOT, "format", "fingerprint"),
            withKeys(InputKind.SNAPSHOT, "format", "servers", "meta"),
            withKeys(InputKind.PLAN, "format", "id", "scenario"),
            withKeys(InputKind.PLAN, "format", "steps"),
            withKeys(InputKind.PLAN, "format", "id", "operation"),
            withKeys(InputKind.TERRAFORM, "terraform_version"),
            withKeys(InputKind.CLOUDFORMATION, "AWSTemplateFormatVersion"),
            withKeys(InputKind.MONITORING_OUTPUT, "server_id", "now"));

    private static final List<Signature<String>> CONTENTS = List.of(
            containing(InputKind.SHELL_SCRIPT, "\\A#!.{0,40}\\b(ba|z)?sh\\b"),
            containing(InputKind.CREDENTIALS, "\\A(\\s*+#.*+){0,20}\\s*+(-----BEGIN |S[UAO][A-Z2-7]{56})"),
            containing(InputKind.NOMAD, "(?m)^job \"[^\"\\n]++\" *+\\{"),
            containing(
                    InputKind.TERRAFORM, "(?m)^(resource|data|provider|module|variable)( ++\"[\\w-]++\"){1,2} *+\\{"),
            containing(InputKind.TERRAFORM, "\"resource\"\\s*+:\\s*+\\{\\s*+\"jetstream_"),
            containing(InputKind.TERRAFORM, "\\A\\s*+\\{\\s*+\"(resource|provider|terraform|module)\"\\s*+:\\s*+\\{"),
            containing(InputKind.TERRAFORM, "(?m)^terraform \\{\\s*+(required_|backend )"),
            containing(InputKind.CLI_CONTEXT, "\\A\\s*+\\{\\s*+(\"description\" ?: ?\"[^\"]*+\",\\s*+)?\"url\" ?:"),
            containing(InputKind.ANSIBLE, "(?m)^(- name:.*+\\R {2}|- )hosts:"));

    private static final List<Signature<String>> NAMES = List.of(
            new Signature<>(InputKind.TERRAFORM, TERRAFORM_NAME.asMatchPredicate()),
            containing(InputKind.NOMAD, "\\.nomad(\\.hcl)?$"),
            containing(InputKind.PULUMI, "(^|/)Pulumi(\\.[^/]+)?\\.ya?ml$"),
            containing(InputKind.JSONNET, "\\.(j|lib)sonnet$"),
            containing(InputKind.CUE, "\\.cue$"),
            containing(InputKind.NIX, "\\.nix$"),
            containing(InputKind.TOML, "(?i)\\.toml$"),
            containing(InputKind.HCL, "(?i)(\\.pkr(vars)?|(^|/)terragrunt)\\.hcl$"),
            containing(InputKind.INI, "(?i)\\.(ini|properties)$"),
            containing(InputKind.HELM_CHART, "(^|/)Chart\\.yaml$"),
            containing(InputKind.DOCKERFILE, "(Docker|Container)file(\\.\\w+)?$"),
            containing(InputKind.SHELL_SCRIPT, "\\.(ba)?sh$"),
            containing(InputKind.ARCHIVE, "(?i)\\.(zip|tar|t?gz)$"));

    private InputKindDetector() {}

    /** Returns the kind of a file. Of a large one, the start of its text is enough. */
    public static InputKind detect(String name, String text) {
        Set<String> keys = readKeys(text);
        return findSignature(name, text, keys).orElseGet(() -> detectByReading(name, text, keys));
    }

    /** Returns the kind of a file that the importer must not read. Unlike {@link #detect}, it does not try to import it. */
    public static Optional<InputKind> findNotImportable(String name, String text) {
        return findSignature(name, text, readKeys(text));
    }

    /** Returns whether a file that has nats-server's syntax is meant for it. JSON and simple YAML have that syntax too, so they need more than one familiar key. */
    public static boolean isServerConfiguration(String name, ConfBlock conf) {
        if (CONFIGURATION_NAME.matcher(name).matches()) {
            return true;
        }
        Set<String> known = KnownSettings.names(KnownSettings.TOP, KnownVersions.newest());
        long settings = conf.keySet().stream()
                .map(key -> key.toLowerCase(Locale.ROOT))
                .filter(key -> key.equals("include") || known.contains(key))
                .count();
        if (!Deployments.hasDeploymentName(name)) {
            return settings > 0;
        }
        return 2 * settings > conf.size()
                || Stream.of("server_name", "jetstream", "leafnodes").anyMatch(conf::containsKey);
    }

    private static Set<String> readKeys(String text) {
        return TopLevelKeys.read(text, keys -> findMatch(KEYS, keys).isPresent());
    }

    private static Optional<InputKind> findSignature(String name, String text, Set<String> keys) {
        if (TEMPLATE_NAME.matcher(name).matches() && PLACEHOLDER.matcher(text).find()) {
            return Optional.of(InputKind.TEMPLATE);
        }
        return findMatch(KEYS, keys).or(() -> findMatch(CONTENTS, text)).or(() -> findMatch(NAMES, name));
    }

    private static InputKind detectByReading(String name, String text, Set<String> keys) {
        if (CONFIGURATION_NAME.matcher(name).matches()) {
            return InputKind.SERVER_CONFIGURATION;
        }
        if (keys.contains(Inheritance.KEY)) {
            return InputKind.TOPOLOGY;
        }
        if (keys.contains("format")) {
            return keys.contains("cluster") ? InputKind.TOPOLOGY : InputKind.UNKNOWN;
        }
        if (VARIABLES_NAME.matcher(name).matches()) {
            return InputKind.VARIABLES;
        }
        if (definesOnlyStreams(name, text)) {
            return InputKind.STREAM_DEFINITIONS;
        }
        if (isDeploymentFile(name, text)) {
            return InputKind.DEPLOYMENT;
        }
        if (keys.contains("sites")) {
            return InputKind.TOPOLOGY;
        }
        // An incomplete topology may have only keys that servers have too.
        boolean isAmbiguous = !keys.isEmpty()
                && Set.of("cluster", "accounts", "tls", "gateway", "operator", "defaults", "streams")
                        .containsAll(keys);
        return !isAmbiguous && parsesAsServerConfiguration(name, text)
                ? InputKind.SERVER_CONFIGURATION
                : InputKind.UNKNOWN;
    }

    private static boolean definesOnlyStreams(String name, String text) {
        try {
            List<JsonNode> documents = DeploymentYaml.read(name, text, DeploymentYaml.Dialect.KUBERNETES);
            var definitions = new StreamDefinitions();
            return !documents.isEmpty() && documents.stream().allMatch(document -> definitions.add(name, document));
        } catch (ConfException e) {
            return false;
        }
    }

    private static boolean isDeploymentFile(String name, String text) {
        if (!Deployments.hasDeploymentName(name)) {
            return false;
        }
        var deployments = new Deployments(new ReadContext(InputFiles.NONE, variable -> null), ReleaseNaming.UNKNOWN);
        try {
            deployments.add(name, text, Deployments.Origin.NAMED_BY_USER);
            return deployments.isRecognized(name);
        } catch (ConfException e) {
            return name.endsWith(".service") || DEPLOYMENT_KEY.matcher(text).find();
        }
    }

    private static boolean parsesAsServerConfiguration(String name, String text) {
        try {
            return isServerConfiguration(name, ConfReader.standalone().read(name, text));
        } catch (ConfException e) {
            return false;
        }
    }

    private static <T> Optional<InputKind> findMatch(List<Signature<T>> signatures, T value) {
        return signatures.stream()
                .filter(signature -> signature.test().test(value))
                .map(Signature::kind)
                .findFirst();
    }

    private static Signature<Set<String>> withKeys(InputKind kind, String... required) {
        return new Signature<>(kind, keys -> keys.containsAll(List.of(required)));
    }

    private static Signature<String> containing(InputKind kind, String regex) {
        return new Signature<>(kind, Pattern.compile(regex).asPredicate());
    }
}
