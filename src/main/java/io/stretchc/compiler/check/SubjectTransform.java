package io.stretchc.compiler.check;

import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How a mapping or an import renames a subject. */
record SubjectTransform(String source, String destination) {
    private static final Pattern FUNCTION = Pattern.compile("\\{\\{ *(\\w+) *\\(([^}]*)\\) *}}");
    private static final Pattern FUNCTION_WITHOUT_ARGUMENTS = Pattern.compile("\\{\\{[^(]+}}");
    private static final Pattern WILDCARD_REFERENCE = Pattern.compile("\\$(\\d{1,9})");
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,10}");

    /** A token of the destination that is computed. {@code $1} is a call of {@code wildcard}. */
    private record Call(String writtenName, List<String> arguments) {
        static Optional<Call> parse(String token) {
            Matcher function = FUNCTION.matcher(token);
            if (function.matches()) {
                List<String> arguments = Stream.of(function.group(2).split(",", -1))
                        .map(String::trim)
                        .toList();
                return Optional.of(new Call(function.group(1), arguments));
            }
            Matcher reference = WILDCARD_REFERENCE.matcher(token);
            return reference.matches()
                    ? Optional.of(new Call("wildcard", List.of(reference.group(1))))
                    : Optional.empty();
        }

        String name() {
            return writtenName.toLowerCase(Locale.ROOT);
        }

        /** Only the first letter of each word of a name may be a capital. */
        boolean existsIn(ServerVersion version) {
            return KnownSettings.has("mapping", name(), version)
                    && writtenName.matches("[A-Za-z][a-z]*(From)?(Left|Right|left|right)?");
        }

        boolean hasValidArguments(ServerVersion version) {
            int count = arguments.size();
            boolean areNumbers = arguments.stream().allMatch(NUMBER.asMatchPredicate());
            return switch (name()) {
                case "wildcard", "random" -> areNumbers && count == 1;
                case "partition" ->
                    areNumbers && (count > 1 || ServerFact.PARTITION_OF_WHOLE_SUBJECT.isTrueFor(version));
                case "split" -> NUMBER.matcher(arguments.get(0)).matches() && count == 2;
                case "left", "right", "splitfromleft", "splitfromright", "slicefromleft", "slicefromright" ->
                    areNumbers && count == 2;
                default -> true; // a function of a version that is newer than the known ones
            };
        }

        /** Returns the numbers of the wildcards that it reads. An invalid one is out of every range. */
        Stream<Long> wildcards() {
            List<String> references = switch (name()) {
                case "random" -> List.of();
                case "partition" -> arguments.subList(1, arguments.size());
                default -> arguments.subList(0, 1);
            };
            return references.stream()
                    .map(number -> number.matches("\\d{1,9}") ? Long.parseLong(number) : Long.MAX_VALUE);
        }
    }

    /** Returns the transform of an import, in whose local subject each {@code *} stands for the next wildcard. */
    static SubjectTransform ofImport(String subject, String localSubject) {
        var tokens = new ArrayList<String>();
        int wildcards = 0;
        for (String token : tokens(localSubject)) {
            tokens.add(token.equals("*") ? "$" + ++wildcards : token);
        }
        return new SubjectTransform(subject, String.join(".", tokens));
    }

    /**
     * Returns the subject that an import renames to this one; empty if there is none.
     *
     * @param renamed a subject in which {@code *} stands for an unknown token
     */
    Optional<String> reverse(String renamed) {
        List<String> local = tokens(destination);
        List<String> actual = tokens(renamed);
        if (!Subjects.overlap(patternOf(destination), renamed) || actual.size() < local.size()) {
            return Optional.empty();
        }
        var tokensByWildcard = new HashMap<Long, String>();
        for (int i = 0; i < local.size(); i++) {
            String token = actual.get(i);
            Call.parse(local.get(i)).stream()
                    .flatMap(Call::wildcards)
                    .forEach(number -> tokensByWildcard.put(number, token));
        }
        var original = new ArrayList<String>();
        long wildcards = 0;
        for (String token : tokens(source)) {
            switch (token) {
                case "*" -> original.add(tokensByWildcard.getOrDefault(++wildcards, token));
                case ">" -> original.addAll(actual.subList(local.size() - 1, actual.size()));
                default -> original.add(token);
            }
        }
        return Optional.of(String.join(".", original));
    }

    /** Returns a destination with {@code *} for each token that is computed. */
    static String patternOf(String destination) {
        return tokens(destination).stream()
                .map(token -> Call.parse(token).isPresent() ? "*" : token)
                .collect(Collectors.joining("."));
    }

    /** Returns why nats-server rejects the destination of a mapping. */
    Optional<String> findMappingError(ServerVersion version) {
        return findMappingError(version, call -> call.existsIn(version));
    }

    /** Like {@link #findMappingError}, where nats-server does not check the names of functions against its list. */
    Optional<String> findEvaluationError(ServerVersion version) {
        boolean hasSubstrings = ServerFact.LEFT_AND_RIGHT_EVALUATED.isTrueFor(version);
        return findMappingError(
                version,
                call -> call.existsIn(version)
                        || (hasSubstrings && call.writtenName().matches("[Ll]eft|[Rr]ight")));
    }

    private Optional<String> findMappingError(ServerVersion version, Predicate<Call> exists) {
        // The versions without mappings per cluster also require every wildcard to be used.
        boolean lacksWildcards = !ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version) && dropsWildcard();
        return findError(version, exists)
                .or(() -> lacksWildcards
                        ? Optional.of("nats-server " + version + " requires the destination to use every `*`")
                        : Optional.empty());
    }

    /** Returns why nats-server rejects the local subject of an import. It must be able to reverse the transform. */
    Optional<String> findImportError(ServerVersion version) {
        Optional<String> error = findError(version, call -> call.existsIn(version));
        if (error.isPresent()) {
            return error;
        }
        if (ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version)
                && calls().anyMatch(call -> !call.name().equals("wildcard"))) {
            return Optional.of("an import supports no other function than `wildcard`");
        }
        return dropsWildcard() ? Optional.of("an import must use every `*`") : Optional.empty();
    }

    private Optional<String> findError(ServerVersion version, Predicate<Call> exists) {
        List<String> to = tokens(destination);
        if (to.contains("*")) {
            return Optional.of("the destination cannot contain `*`");
        }
        if (!Subjects.isValid(FUNCTION.matcher(destination).replaceAll("x"))) {
            return Optional.of("the destination is not a valid subject");
        }
        if (tokens(source).contains(">") != to.contains(">")) {
            return Optional.of("only one of them ends with `>`");
        }
        if (to.stream().anyMatch(FUNCTION_WITHOUT_ARGUMENTS.asMatchPredicate())) {
            return Optional.of("a mapping function needs arguments in parentheses");
        }
        // The versions without mappings per cluster evaluate functions only if the subject has wildcards.
        if (!ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version)
                && !Subjects.hasWildcard(source)
                && calls().allMatch(exists)) {
            return Optional.empty();
        }
        for (Call call : calls().toList()) {
            if (!exists.test(call)) {
                return Optional.of(
                        "nats-server " + version + " has no mapping function " + Messages.quote(call.writtenName()));
            }
            if (!call.hasValidArguments(version)) {
                return Optional.of("the arguments of " + Messages.quote(call.writtenName()) + " are invalid");
            }
        }
        TreeSet<Long> used = usedWildcards();
        return !used.isEmpty() && used.last() > countWildcards()
                ? Optional.of("the subject has no wildcard number " + used.last())
                : Optional.empty();
    }

    private boolean dropsWildcard() {
        // nats-server counts the references, even if several are to the same wildcard.
        return calls().flatMap(Call::wildcards).count() < countWildcards();
    }

    private TreeSet<Long> usedWildcards() {
        return new TreeSet<>(calls().flatMap(Call::wildcards).toList());
    }

    private long countWildcards() {
        return tokens(source).stream().filter("*"::equals).count();
    }

    private Stream<Call> calls() {
        return tokens(destination).stream().flatMap(token -> Call.parse(token).stream());
    }

    private static List<String> tokens(String subject) {
        return List.of(subject.split("\\.", -1));
    }
}
