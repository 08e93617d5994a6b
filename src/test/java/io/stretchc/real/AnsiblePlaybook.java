package io.stretchc.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;

/**
 * Imitates {@code ansible-playbook PLAYBOOK -t TAG -e "host=HOST NAME=VALUE ..."} for the modules that the example
 * playbook uses.
 */
final class AnsiblePlaybook {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{ (\\w+)( \\| dirname)?(?: \\| quote)? }}");

    private final Path playbook;
    private final Map<String, String> variables = new HashMap<>();
    private final List<List<String>> commands = new ArrayList<>();

    private AnsiblePlaybook(Path playbook) {
        this.playbook = playbook;
    }

    /** Translates the arguments of {@code ansible-playbook} into equivalent {@code scp} and {@code ssh} commands. */
    static List<List<String>> commands(List<String> arguments) throws IOException {
        var play = new AnsiblePlaybook(Path.of(arguments.get(0)));
        for (String pair : optionValue("-e", arguments).split(" ", -1)) {
            play.variables.put(pair.replaceFirst("=.*", ""), pair.replaceFirst("[^=]*=", ""));
        }
        List<Map<String, Object>> plays = new Yaml().load(Files.readString(play.playbook));
        Map<String, Object> onHost = plays.get(plays.size() - 1);
        ((Map<?, ?>) Objects.requireNonNull(onHost.get("vars")))
                .forEach((name, value) -> play.variables.put(name.toString(), value.toString()));
        for (Object each : Objects.requireNonNull((List<?>) onHost.get("tasks"))) {
            var task = (Map<?, ?>) each;
            if (Objects.requireNonNull((List<?>) task.get("tags")).contains(optionValue("-t", arguments))) {
                play.addTask(task);
            }
        }
        return play.commands;
    }

    private static String optionValue(String option, List<String> arguments) {
        return arguments.get(arguments.indexOf(option) + 1);
    }

    private void addTask(Map<?, ?> task) {
        String host = Objects.requireNonNull(variables.get("host"), "the playbook needs the variable host");
        if (task.get("ansible.builtin.copy") instanceof Map<?, ?> copy) {
            Path source = playbook.resolveSibling(expand(copy.get("src")));
            String target = expand(copy.get("dest"));
            commands.add(List.of("scp", "-q", source.toString(), host + ":" + target + ".new"));
            commands.add(List.of("ssh", host, "sudo mv " + target + ".new " + target));
        } else if (task.get("ansible.builtin.shell") instanceof String script) {
            commands.add(List.of("ssh", host, expand(script)));
        } else {
            commands.add(List.of("ssh", host, "sudo " + expand(task.get("ansible.builtin.command"))));
        }
    }

    private String expand(@Nullable Object text) {
        return PLACEHOLDER
                .matcher(String.valueOf(text))
                .replaceAll(m -> Matcher.quoteReplacement(resolvePlaceholder(m)));
    }

    private String resolvePlaceholder(MatchResult found) {
        String value = variables.get(found.group(1));
        if (value == null) {
            return found.group();
        }
        boolean hasDirnameFilter = found.group(2) != null;
        return hasDirnameFilter ? String.valueOf(Path.of(value).getParent()) : expand(value);
    }
}
