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

/** What ansible-playbook does with the modules that the example uses: {@code PLAYBOOK -t TAG -e "host=HOST NAME=VALUE ..."}. */
final class AnsiblePlaybook {
    private static final Pattern VALUE = Pattern.compile("\\{\\{ (\\w+)( \\| dirname)?(?: \\| quote)? }}");

    private final Path playbook;
    private final Map<String, String> variables = new HashMap<>();
    private final List<List<String>> commands = new ArrayList<>();

    private AnsiblePlaybook(Path playbook) {
        this.playbook = playbook;
    }

    /** The commands, for {@code scp} and {@code ssh}, that do the same. */
    static List<List<String>> commands(List<String> words) throws IOException {
        var play = new AnsiblePlaybook(Path.of(words.get(0)));
        for (String pair : after("-e", words).split(" ", -1)) {
            play.variables.put(pair.replaceFirst("=.*", ""), pair.replaceFirst("[^=]*=", ""));
        }
        List<Map<String, Object>> plays = new Yaml().load(Files.readString(play.playbook));
        Map<String, Object> onHost = plays.get(plays.size() - 1);
        ((Map<?, ?>) Objects.requireNonNull(onHost.get("vars")))
                .forEach((name, value) -> play.variables.put(name.toString(), value.toString()));
        for (Object each : Objects.requireNonNull((List<?>) onHost.get("tasks"))) {
            var task = (Map<?, ?>) each;
            if (Objects.requireNonNull((List<?>) task.get("tags")).contains(after("-t", words))) {
                play.add(task);
            }
        }
        return play.commands;
    }

    private static String after(String option, List<String> words) {
        return words.get(words.indexOf(option) + 1);
    }

    private void add(Map<?, ?> task) {
        String host = Objects.requireNonNull(variables.get("host"), "the playbook needs the variable host");
        if (task.get("ansible.builtin.copy") instanceof Map<?, ?> copy) {
            Path source = playbook.resolveSibling(filled(copy.get("src")));
            String target = filled(copy.get("dest"));
            commands.add(List.of("scp", "-q", source.toString(), host + ":" + target + ".new"));
            commands.add(List.of("ssh", host, "sudo mv " + target + ".new " + target));
        } else if (task.get("ansible.builtin.shell") instanceof String script) {
            commands.add(List.of("ssh", host, filled(script)));
        } else {
            commands.add(List.of("ssh", host, "sudo " + filled(task.get("ansible.builtin.command"))));
        }
    }

    private String filled(@Nullable Object text) {
        return VALUE.matcher(String.valueOf(text)).replaceAll(m -> Matcher.quoteReplacement(value(m)));
    }

    private String value(MatchResult found) {
        String value = variables.get(found.group(1));
        return value == null
                ? found.group()
                : found.group(2) == null
                        ? filled(value)
                        : String.valueOf(Path.of(value).getParent());
    }
}
