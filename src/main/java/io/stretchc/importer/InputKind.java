package io.stretchc.importer;

/** What a file is that a user passes to a command. {@link InputKindDetector} decides it for all commands. */
public enum InputKind {
    TOPOLOGY(
            "a topology", "Check it with `stretchc validate FILE`, or plan it with `stretchc plan FILE -o plan.yaml`."),
    SNAPSHOT("a snapshot", "Pass it with `--snapshot`, as in `stretchc import --snapshot FILE`."),
    PLAN("a plan", "Read it with `stretchc show FILE`."),
    JOURNAL("a journal", "Read it with `stretchc show PLAN --journal FILE`."),
    SERVER_CONFIGURATION("a nats-server configuration", Advice.IMPORT),
    DEPLOYMENT("a file of Kubernetes, Helm, Compose or systemd", Advice.IMPORT),
    STREAM_DEFINITIONS(
            "a definition of streams or consumers", "Convert it for your topology with `stretchc import FILE`."),
    TERRAFORM("a Terraform file", Advice.IMPORT_RESULT),
    NOMAD("a Nomad job", Advice.IMPORT_RESULT),
    PULUMI("a Pulumi file", Advice.IMPORT_RESULT),
    CLOUDFORMATION("a CloudFormation template", Advice.IMPORT_RESULT),
    ANSIBLE("an Ansible playbook", Advice.IMPORT_RESULT),
    JSONNET("a Jsonnet file", Advice.IMPORT_RESULT),
    CUE("a CUE file", Advice.IMPORT_RESULT),
    NIX("a Nix file", Advice.IMPORT_RESULT),
    TOML("a TOML file", Advice.IMPORT_RESULT),
    HCL("an HCL file", Advice.IMPORT_RESULT),
    INI("an INI or properties file", Advice.IMPORT_RESULT),
    TEMPLATE("a template", "Render it, and pass the result to `stretchc import`."),
    HELM_CHART("the description of a Helm chart", "Import the output of `helm template` with `stretchc import FILE`."),
    VARIABLES("a file of environment variables", "Export them in this shell, or pass the file that refers to it."),
    DOCKERFILE("a Dockerfile", Advice.IMPORT_RESULT),
    SHELL_SCRIPT("a shell script", Advice.IMPORT_RESULT),
    MONITORING_OUTPUT("the output of a monitoring endpoint", Advice.IMPORT_RESULT),
    CLI_CONTEXT("a context of the `nats` CLI", "Connect with it, as in `stretchc import --context FILE`."),
    CREDENTIALS("a key, certificate or credentials file", "Pass the file that refers to it."),
    ARCHIVE("an archive", "Unpack it. If it is from `nats audit gather`, run `stretchc observe --archive FILE`."),
    /** Anything else. A command reads it as the kind that it expects, and reports what is wrong with it. */
    UNKNOWN(
            "a file of an unknown kind",
            "`import` reads server configurations, Kubernetes manifests, values of the official Helm chart, Compose files, systemd units and the JSON of streams.");

    private static final class Advice {
        static final String IMPORT = "Create a topology from it with `stretchc import FILE -o topology.yaml`.";
        static final String IMPORT_RESULT =
                "stretchc does not read this format. Import the running cluster with `stretchc import --context NAME`, the configuration files of its servers, or the output of `nats stream info --json`.";
    }

    private final String title;
    private final String alternative;

    InputKind(String title, String alternative) {
        this.title = title;
        this.alternative = alternative;
    }

    /** Returns its name, with the article. */
    public String title() {
        return title;
    }

    /** Returns what to do with such a file if a command does not read it. */
    public String alternative() {
        return alternative;
    }

    public boolean describesServers() {
        return this == SERVER_CONFIGURATION || this == DEPLOYMENT;
    }

    /** Returns whether a file of this kind is known not to be of the expected one. */
    public boolean contradicts(InputKind expected) {
        return this != UNKNOWN && this != expected;
    }

    /** Returns the rest of a message that starts with "the file is": its kind, an empty line, and the alternative. */
    public String describeInsteadOf(InputKind expected) {
        return title + ", not " + expected.title + "\n\n" + alternative;
    }
}
