package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Runs the jobs of {@code github.yml}, and the steps of the action that they use, in a private repository. */
final class GitHubPipeline extends Pipeline {
    private static final Path ACTION = Path.of(".github/actions/stretchc").toAbsolutePath();
    private static final Map<Trigger, String> EVENTS = Map.of(
            Trigger.PULL_REQUEST, "pull_request",
            Trigger.PUSH, "push",
            Trigger.MANUAL, "workflow_dispatch",
            Trigger.SCHEDULE, "schedule");

    /** The token with which the action comments. */
    String token = CommentApi.WORKFLOW_TOKEN;

    GitHubPipeline(Path home, GitRepository repository) {
        super(home, repository);
    }

    @Override
    JobShell.Result job(String name, Run run) throws Exception {
        JsonNode workflow = readYaml("src/docs/examples/github.yml");
        JsonNode definition = workflow.required("jobs").required(name);
        assertThat(workflow.has("env")).as("variables that every job would get").isFalse();
        var context = new WorkflowContext(context(name, run));
        if (!context.isTrue(definition.required("if").asText())) {
            return new JobShell.Result(0, "The job was skipped.");
        }
        var job = new Job(newMachine(), run, definition);
        job.runSteps(definition.required("steps"), context, Map.of());
        definition
                .path("outputs")
                .properties()
                .forEach(output -> run.outputs()
                        .put(
                                "needs." + name + ".outputs." + output.getKey(),
                                context.expand(output.getValue().asText())));
        return job.result();
    }

    private Map<String, String> context(String job, Run run) {
        var values = new HashMap<>(run.outputs());
        values.putAll(Map.of(
                "github.event_name",
                EVENTS.getOrDefault(run.trigger(), ""),
                "github.event.before",
                run.trigger() == Trigger.PUSH ? run.push().before() : "",
                "github.event.repository.private",
                "true",
                "github.event.pull_request.number",
                "7",
                "github.job",
                job,
                "github.token",
                token));
        run.inputs().forEach((input, value) -> values.put("inputs." + input, value));
        secrets.forEach((secret, value) -> values.put("secrets." + secret, value));
        return values;
    }

    /** One job on its machine. After a step has failed, only steps with {@code always()} run. */
    private final class Job {
        private final JobShell machine;
        private final Run run;
        private final JsonNode definition;
        private final StringBuilder log = new StringBuilder();
        private int code;

        Job(JobShell machine, Run run, JsonNode definition) {
            this.machine = machine;
            this.run = run;
            this.definition = definition;
            machine.export(Map.of(
                    "GITHUB_API_URL",
                    apiUrl,
                    "GITHUB_REPOSITORY",
                    "acme/nats",
                    "GITHUB_ACTION_PATH",
                    ACTION.toString(),
                    "GITHUB_PATH",
                    machine.home() + "/path",
                    "GITHUB_OUTPUT",
                    machine.home() + "/output",
                    "GITHUB_STEP_SUMMARY",
                    machine.home() + "/summary",
                    "RUNNER_TEMP",
                    machine.home().toString()));
        }

        /** Returns the exit code of the step that failed, and the log followed by the summary. */
        JobShell.Result result() throws Exception {
            Path summary = machine.home().resolve("summary");
            return new JobShell.Result(code, log + (Files.exists(summary) ? Files.readString(summary) : ""));
        }

        void runSteps(JsonNode steps, WorkflowContext context, Map<String, String> inherited) throws Exception {
            for (JsonNode step : steps) {
                String condition = step.path("if").asText("true");
                if ((code == 0 || condition.startsWith("always()")) && context.isTrue(condition)) {
                    var variables = new TreeMap<>(inherited);
                    variables.putAll(context.expandAll(step.path("env")));
                    Map<String, String> outputs = step.has("run")
                            ? runScript(step.get("run").asText(), variables)
                            : runAction(
                                    step.required("uses").asText(),
                                    context.expandAll(step.path("with")),
                                    context,
                                    variables);
                    context.put("steps." + step.path("id").asText() + ".outputs.", outputs);
                }
            }
        }

        private Map<String, String> runScript(String script, Map<String, String> variables) throws Exception {
            assertThat(script)
                    .as("an expression in a script would be open to injection")
                    .doesNotContain("${{");
            Path outputs = machine.home().resolve("output");
            Files.deleteIfExists(outputs);
            JobShell.Result result = machine.run(script, variables);
            log.append(result.log());
            code = result.code();
            return readVariables(outputs);
        }

        private Map<String, String> runAction(
                String uses, Map<String, String> with, WorkflowContext context, Map<String, String> variables)
                throws Exception {
            switch (uses.replaceFirst("@.*", "")) {
                case "actions/checkout" -> checkOut(Integer.parseInt(with.getOrDefault("fetch-depth", "1")));
                case "actions/upload-artifact" -> keepArtifact(machine, run, with.getOrDefault("path", ""));
                case "actions/download-artifact" -> restorePlan(machine, run);
                case "OWNER/stretchc/.github/actions/stretchc" -> {
                    return runStretchc(with, context, variables);
                }
                default -> throw new AssertionError(uses + " cannot run in a private repository");
            }
            return Map.of();
        }

        private void checkOut(int depth) throws Exception {
            String access = definition.at("/permissions/contents").asText();
            assertThat(access).as("access to a private repository").isIn("read", "write");
            GitHubPipeline.this.checkOut(machine, run, depth);
            if (access.equals("read")) {
                machine.require("git remote set-url --push origin no-permission");
            }
        }

        /** The workflow has no inputs for {@code base} and {@code options}; a team adds them under {@code with}. */
        private Map<String, String> runStretchc(
                Map<String, String> with, WorkflowContext workflow, Map<String, String> variables) throws Exception {
            JsonNode action = readYaml(ACTION + "/action.yml");
            var inputs = new TreeMap<String, String>();
            action.required("inputs")
                    .properties()
                    .forEach(input -> inputs.put(
                            input.getKey(),
                            workflow.expand(input.getValue().path("default").asText())));
            assertThat(inputs.keySet()).containsAll(with.keySet());
            inputs.putAll(run.inputs());
            inputs.putAll(with);
            WorkflowContext context = workflow.copy();
            context.put("inputs.", inputs);

            runSteps(action.at("/runs/steps"), context, variables);

            var outputs = new TreeMap<String, String>();
            action.required("outputs")
                    .properties()
                    .forEach(output -> outputs.put(
                            output.getKey(),
                            context.expand(output.getValue().path("value").asText())));
            return outputs;
        }
    }
}
