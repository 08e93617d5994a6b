package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs the jobs of {@code gitlab-ci.yml}, with the variable scopes that its header prescribes. */
final class GitLabPipeline extends Pipeline {
    private static final Pattern INPUT = Pattern.compile("\\$\\[\\[ inputs\\.(\\w+) ]]");

    GitLabPipeline(Path home, GitRepository repository) {
        super(home, repository);
    }

    @Override
    JobShell.Result job(String name, Run run) throws Exception {
        JsonNode template = readYaml("src/docs/examples/gitlab-ci.yml");
        JsonNode job = template.required(name.equals("drift") ? "nightly" : name);
        JobShell machine = newMachine();
        checkOut(machine, run, template.at("/variables/GIT_DEPTH").asInt());
        machine.export(variables(template, run));
        job.path("variables")
                .properties()
                .forEach(variable -> machine.export(
                        Map.of(variable.getKey(), variable.getValue().asText())));
        machine.export(scopedSecrets(job, machine));
        if (job.has("needs")) {
            restorePlan(machine, run);
            machine.export(run.outputs());
        }

        var script = new ArrayList<String>();
        job.required("script").forEach(line -> script.add(line.asText()));
        JobShell.Result result = machine.run(String.join("\n", script), Map.of());

        JsonNode artifacts = job.path("artifacts");
        if (result.code() == 0 || artifacts.path("when").asText().equals("always")) {
            for (JsonNode path : artifacts.path("paths")) {
                keepArtifact(machine, run, path.asText());
            }
            if (artifacts.has("reports")) {
                run.outputs()
                        .putAll(readVariables(machine.workspace()
                                .resolve(artifacts.at("/reports/dotenv").asText())));
            }
        }
        return result;
    }

    private Map<String, String> variables(JsonNode template, Run run) {
        var variables = new TreeMap<String, String>();
        template.required("variables")
                .properties()
                .forEach(variable -> variables.put(
                        variable.getKey(),
                        variable.getValue()
                                .path("value")
                                .asText(variable.getValue().asText())));
        variables.replaceAll((name, value) -> INPUT.matcher(value).replaceAll(input -> {
            String defaultValue = template.requiredAt("/spec/inputs/" + input.group(1) + "/default")
                    .asText();
            return Matcher.quoteReplacement(run.inputs().getOrDefault(input.group(1), defaultValue));
        }));
        variables.putAll(Map.of(
                "CI_COMMIT_BEFORE_SHA",
                run.trigger() == Trigger.PUSH ? run.push().before() : "0".repeat(40),
                "CI_MERGE_REQUEST_DIFF_BASE_SHA",
                "HEAD^1",
                "CI_API_V4_URL",
                apiUrl,
                "CI_PROJECT_ID",
                "3",
                "CI_MERGE_REQUEST_IID",
                "7"));
        return variables;
    }

    private Map<String, String> scopedSecrets(JsonNode job, JobShell machine) throws Exception {
        String environment =
                job.at("/environment/name").asText(job.path("environment").asText());
        var variables = new TreeMap<String, String>();
        if (environment.equals("review")) {
            variables.put("STRETCHC_TOKEN", "project-token");
        }
        boolean reachesCluster = environment.startsWith("production") || environment.equals("staging");
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            if (secret.getKey().startsWith("NATS_") && reachesCluster) {
                variables.put(secret.getKey(), secret.getValue());
            } else if (reachesCluster) {
                Path file = Files.writeString(machine.home().resolve(secret.getKey()), secret.getValue());
                variables.put(secret.getKey(), file.toString());
            }
        }
        return variables;
    }
}
