package io.stretchc.recovery.replay;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the subject to publish to, so that the {@code subject_transform} of a stream stores a message on a given one. */
final class InverseTransform {
    private static final Pattern FUNCTION = Pattern.compile("\\{\\{\\s*(\\w+)\\s*\\((.*)\\)\\s*}}");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$([0-9]+)");
    private static final String TOKEN = "[^.]+";

    /** Stands for a token that the transform has dropped. */
    private static final String ANY_TOKEN = "_";

    private final List<String> subjects;
    private final String source;
    private final List<Part> destination;
    private final Pattern results;

    /**
     * One token of the destination.
     *
     * @param regex what it produces
     * @param wildcard the number of the wildcard in the source that it is made of, or {@code >}; empty if there is none
     * @param separator what the token in the source had where the result has dots
     */
    private record Part(String regex, String wildcard, String separator) {
        static final Part PARTITION = new Part("[0-9]+", "", "");
        static final Part IRREVERSIBLE = new Part("(?!)", "", "");
    }

    /** Reads the subjects and the transform from the configuration of a stream. */
    InverseTransform(JsonNode config) {
        JsonNode transform = config.path("subject_transform");
        String declaredSource = transform.path("src").asText();
        subjects = JsonText.texts(config.path("subjects"));
        source = declaredSource.isEmpty() ? ">" : declaredSource;
        destination = tokensOf(transform.path("dest").asText())
                .filter(token -> !token.isEmpty())
                .map(InverseTransform::parse)
                .toList();
        results = Pattern.compile(
                destination.stream().map(part -> "(" + part.regex() + ")").collect(Collectors.joining("\\.")));
    }

    /** Returns empty if the stream would store no message on that subject, or if the transform cannot be reversed. */
    Optional<String> findInput(String stored) {
        boolean isTransformed = !destination.isEmpty() && Subjects.covers(source, stored);
        if (!isTransformed && subjects.stream().anyMatch(subject -> Subjects.covers(subject, stored))) {
            return Optional.of(stored);
        }
        return reverse(stored).stream()
                .flatMap(inputs -> subjects.stream().flatMap(subject -> Subjects.intersect(subject, inputs).stream()))
                .map(inputs -> tokensOf(inputs)
                        .map(token -> token.equals("*") || token.equals(">") ? ANY_TOKEN : token)
                        .collect(Collectors.joining(".")))
                .findFirst();
    }

    /** Returns the source, with the tokens that the stored subject reveals in place of its wildcards. */
    private Optional<String> reverse(String stored) {
        Matcher result = results.matcher(stored);
        if (!result.matches()) {
            return Optional.empty();
        }
        var values = new HashMap<String, String>();
        for (int i = 0; i < destination.size(); i++) {
            Part part = destination.get(i);
            // Of several uses of a wildcard, `left` and `right` have only a part of it.
            values.merge(
                    part.wildcard(),
                    result.group(i + 1).replace(".", part.separator()),
                    (first, second) -> first.length() >= second.length() ? first : second);
        }
        var tokens = new ArrayList<String>();
        int wildcards = 0;
        for (String token : tokensOf(source).toList()) {
            if (token.equals("*")) {
                tokens.add(values.getOrDefault(Integer.toString(++wildcards), token));
            } else {
                tokens.add(token.equals(">") ? values.getOrDefault(token, token) : token);
            }
        }
        String inputs = String.join(".", tokens);
        // A partition may be computed from a token that was dropped.
        return destination.contains(Part.PARTITION) && Subjects.hasWildcard(inputs)
                ? Optional.empty()
                : Optional.of(inputs);
    }

    private static Part parse(String token) {
        Matcher placeholder = PLACEHOLDER.matcher(token);
        Matcher function = FUNCTION.matcher(token);
        if (placeholder.matches()) {
            return new Part(TOKEN, placeholder.group(1), "");
        }
        if (function.matches()) {
            List<String> arguments = Stream.of(function.group(2).split(",", -1))
                    .map(String::strip)
                    .toList();
            return parseFunction(
                    function.group(1).toLowerCase(Locale.ROOT), arguments.get(0), arguments.get(arguments.size() - 1));
        }
        return token.equals(">") ? new Part(".+", token, ".") : new Part(Pattern.quote(token), "", "");
    }

    private static Part parseFunction(String name, String wildcard, String parameter) {
        String piece = "[^.]{" + parameter + "}";
        String rest = "[^.]{1," + parameter + "}";
        return switch (name) {
            case "wildcard", "left", "right" -> new Part(TOKEN, wildcard, "");
            case "partition" -> Part.PARTITION;
            case "split" -> new Part(".+", wildcard, parameter);
            case "splitfromleft" -> new Part(piece + "\\." + TOKEN + "|" + rest, wildcard, "");
            case "splitfromright" -> new Part(TOKEN + "\\." + piece + "|" + rest, wildcard, "");
            case "slicefromleft" -> new Part("(?:" + piece + "\\.)*" + rest, wildcard, "");
            case "slicefromright" -> new Part(rest + "(?:\\." + piece + ")*", wildcard, "");
            default -> Part.IRREVERSIBLE;
        };
    }

    private static Stream<String> tokensOf(String subject) {
        return Stream.of(subject.split("\\.", -1));
    }
}
