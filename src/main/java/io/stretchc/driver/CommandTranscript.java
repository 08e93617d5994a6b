package io.stretchc.driver;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.Secrets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prepares a lifecycle command and its output for messages and the journal, by hiding secrets. */
public final class CommandTranscript {
    private static final String HIDDEN = "***";
    private static final int MAX_LINES = 20;
    private static final int MAX_LINE_LENGTH = 2000;

    /** Shorter values would match ordinary text. */
    private static final int MIN_SECRET_LENGTH = 4;

    private static final Pattern PEM_BLOCK = Pattern.compile("(?s)-----BEGIN.*?(-----END[^\\n]*?-----|\\z)");
    private static final Pattern SEED_OR_JWT =
            Pattern.compile("S[UAOCNX][A-Z2-7]{56}|\\beyJ[\\w-]++\\.[\\w-]++\\.[\\w-]++");
    private static final Pattern URL_PASSWORD = Pattern.compile("(://[^/@\\s:]*+:)[^/\\s]+@");

    /** Except for SSH, a user without a password is a token. */
    private static final Pattern URL_TOKEN = Pattern.compile("(?<!ssh)://[^/@\\s:]++@");

    private static final Pattern ASSIGNMENT = Pattern.compile(
            "(?<![\\w-])-{0,2}([\\w-]++)(?:[\"']?[ \\t]*[=:][ \\t]*)(?=(\"[^\"\\n]*\"|'[^'\\n]*'|[^\\s,;}]+))");
    private static final Pattern SECRET_OPTION = Pattern.compile("(--(?:password|pass|token|secret) +)\\S+");

    private final List<String> secretValues;

    /**
     * Creates a transcript that also hides the values of secret environment variables.
     *
     * @param secretVariables variables that hold secrets although their names do not say so
     */
    public CommandTranscript(Map<String, String> environment, Collection<String> secretVariables) {
        secretValues = environment.entrySet().stream()
                .filter(variable ->
                        secretVariables.contains(variable.getKey()) || Secrets.isSecretKey(variable.getKey()))
                .map(Map.Entry::getValue)
                .filter(value -> value.length() >= MIN_SECRET_LENGTH)
                .sorted(Comparator.comparingInt(String::length).reversed())
                .toList();
    }

    /** Creates a transcript that hides the passwords of a cluster's users, whatever their variables are called. */
    static CommandTranscript of(ClusterModel cluster, Map<String, String> environment) {
        return new CommandTranscript(
                environment,
                cluster.access().accounts().stream()
                        .flatMap(account -> account.users().stream())
                        .flatMap(user -> Stream.ofNullable(user.passwordVariable()))
                        .toList());
    }

    /** Returns the {@linkplain ServerLog#findErrors errors} in the end of a server's log. */
    public List<String> findErrors(String log) {
        return ServerLog.findErrors(log.lines().toList()).stream()
                .map(line -> printable(redact(line)))
                .toList();
    }

    String commandLine(List<String> words) {
        return Messages.escapeControls(redact(String.join(" ", words)));
    }

    /** The last lines of standard output, then those of standard error, each indented and with its line break. */
    public String tail(ProcessResult result) {
        return Stream.concat(lastLines(result.out()), lastLines(result.err()))
                .map(line -> "    " + line + "\n")
                .collect(Collectors.joining());
    }

    private Stream<String> lastLines(String output) {
        List<String> lines =
                redact(output).lines().filter(line -> !line.isBlank()).toList();
        int omitted = Math.max(0, lines.size() - MAX_LINES);
        Stream<String> last = lines.stream().skip(omitted).map(CommandTranscript::printable);
        return omitted == 0 ? last : Stream.concat(Stream.of("..."), last);
    }

    private static String printable(String line) {
        String end = line.length() > MAX_LINE_LENGTH ? "..." + line.substring(line.length() - MAX_LINE_LENGTH) : line;
        return Messages.escapeControls(end.replace('\t', ' ').stripTrailing());
    }

    private String redact(String text) {
        String redacted = text;
        for (String secret : secretValues) {
            redacted = redacted.replace(secret, HIDDEN);
        }
        redacted = PEM_BLOCK.matcher(redacted).replaceAll(HIDDEN);
        redacted = SEED_OR_JWT.matcher(redacted).replaceAll(HIDDEN);
        redacted = URL_PASSWORD.matcher(redacted).replaceAll("$1" + HIDDEN + "@");
        redacted = URL_TOKEN.matcher(redacted).replaceAll("://" + HIDDEN + "@");
        redacted = SECRET_OPTION.matcher(redacted).replaceAll("$1" + HIDDEN);
        return redactAssignments(redacted);
    }

    /** Hides the value in {@code password: x}, {@code "token":"x"} and {@code NATS_PASSWORD=x}. */
    private static String redactAssignments(String text) {
        var redacted = new StringBuilder();
        int copied = 0;
        Matcher matcher = ASSIGNMENT.matcher(text);
        while (matcher.find()) {
            if (matcher.start() >= copied && assignsSecret(matcher)) {
                redacted.append(text, copied, matcher.start(2)).append(HIDDEN);
                copied = matcher.end(2);
            }
        }
        return redacted.append(text, copied, text.length()).toString();
    }

    /** The bare word "key" usually ends a file name in an error, as in {@code open server.key: permission denied}. */
    private static boolean assignsSecret(MatchResult assignment) {
        String name = assignment.group(1).replace('-', '_');
        boolean quoted = assignment.group(2).startsWith("\"");
        return Secrets.isSecretKey(name) && (quoted || !name.equalsIgnoreCase("key"));
    }
}
