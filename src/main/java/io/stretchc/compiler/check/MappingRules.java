package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountSpec.Mapping;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks the subject mappings of accounts as nats-server does at startup. */
record MappingRules(ServerVersion version, Diagnostics diagnostics) {
    private static final Pattern FUNCTION = Pattern.compile("\\{\\{ *(\\w+) *\\(([^}]*)\\) *}}");
    private static final Pattern WILDCARD_REFERENCE = Pattern.compile("\\$(\\d{1,9})");
    private static final int FULL_WEIGHT = 100;

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version = topology.backbone().version();
        if (version != null) {
            var rules = new MappingRules(version, diagnostics);
            topology.clusters()
                    .forEach(c -> c.settingsPath()
                            .child("accounts")
                            .forEachItem(
                                    c.access().accounts(),
                                    (a, path) -> rules.checkMappings(a.mappings(), path.child("mappings"))));
        }
    }

    private void checkMappings(List<Mapping> mappings, Path path) {
        var weights = new HashMap<String, Integer>();
        var destinations = new HashSet<List<String>>();
        boolean perCluster = ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version);
        for (int i = 0; i < mappings.size(); i++) {
            Mapping mapping = mappings.get(i);
            if (mapping.subject().isEmpty() || mapping.to().isEmpty()) {
                continue; // The schema check has reported it.
            }
            if (!SubjectRules.isValidSubject(mapping.subject())
                    || mapping.subject().indexOf('"') >= 0) {
                diagnostics.add(Code.ST102, path.at(i).child("subject"), """
                        The mapping subject `%s` is not valid.

                        Separate tokens with dots, without spaces or quotes. `*` must be a complete token, and `>`
                        the last one.""", mapping.subject());
                continue;
            }
            String error = findDestinationError(mapping);
            if (error != null) {
                diagnostics.add(Code.ST102, path.at(i).child("to"), """
                        Subject `%s` cannot be mapped to `%s`: %s.

                        Use `{{wildcard(1)}}` for the token that matches the first `*`. End both subjects with `>`,
                        or neither.""", mapping.subject(), mapping.to(), error);
            }
            String subjectAndSite = mapping.subject() + " " + mapping.site();
            int sum = weights.merge(
                    subjectAndSite + (perCluster ? " " + mapping.cluster() : ""), mapping.weight(), Integer::sum);
            if (sum > FULL_WEIGHT && sum - mapping.weight() <= FULL_WEIGHT) {
                diagnostics.add(Code.ST102, path.at(i).child("weight"), """
                        The mapping weights for subject `%s` add up to %s.

                        Set `weight` on each mapping so that the total is at most 100.""", mapping.subject(), sum);
            } else if (!destinations.add(List.of(subjectAndSite, mapping.to()))) {
                diagnostics.add(Code.ST102, path.at(i).child("to"), """
                        Subject `%s` is mapped to `%s` twice.

                        Remove one of the two mappings.""", mapping.subject(), mapping.to());
            }
        }
    }

    /** Returns why nats-server rejects the destination, or null if it is valid. */
    private @Nullable String findDestinationError(Mapping mapping) {
        List<String> from = List.of(mapping.subject().split("\\.", -1));
        List<String> to = List.of(mapping.to().split("\\.", -1));
        long wildcards = from.stream().filter("*"::equals).count();
        if (to.contains("*")) {
            return "the destination cannot contain `*`";
        }
        if (!SubjectRules.isValidSubject(FUNCTION.matcher(mapping.to()).replaceAll("x"))) {
            return "the destination is not a valid subject";
        }
        if (from.contains(">") != to.contains(">")) {
            return "only one of them ends with `>`";
        }
        var used = new TreeSet<Long>();
        for (String token : to) {
            Matcher function = FUNCTION.matcher(token);
            Matcher index = WILDCARD_REFERENCE.matcher(token);
            if (function.matches()) {
                String name = function.group(1).toLowerCase(Locale.ROOT);
                if (!KnownSettings.has("mapping", name, version)) {
                    return "nats-server " + version + " has no mapping function " + Messages.quote(name);
                }
                used.addAll(referencedWildcards(name, function.group(2)));
            } else if (index.matches()) {
                used.add(Long.valueOf(index.group(1)));
            }
        }
        if (!used.isEmpty() && used.last() > wildcards) {
            return "the subject has no wildcard number " + used.last();
        }
        // The versions without mappings per cluster also require every wildcard to be used.
        if (!ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version) && used.size() < wildcards) {
            return "nats-server " + version + " requires the destination to use every `*`";
        }
        return null;
    }

    /** Returns the wildcard numbers in the arguments of a mapping function. An invalid one is out of every range. */
    private static Set<Long> referencedWildcards(String function, String argumentList) {
        List<String> arguments =
                Arrays.stream(argumentList.split(",", -1)).map(String::trim).toList();
        List<String> references = switch (function) {
            case "random" -> List.of();
            case "partition" -> arguments.subList(1, arguments.size());
            default -> arguments.subList(0, 1);
        };
        return references.stream()
                .map(reference -> reference.matches("\\d{1,9}") ? Long.parseLong(reference) : Long.MAX_VALUE)
                .collect(Collectors.toSet());
    }
}
