package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountSpec.Mapping;
import io.stretchc.language.topology.ServerVersion;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the mappings of an account as nats-server does before it starts. */
record MappingRules(ServerVersion version, Diagnostics found) {
    private static final Pattern FUNCTION = Pattern.compile("\\{\\{ *(\\w+) *\\(([^}]*)\\) *}}");
    private static final Pattern INDEX = Pattern.compile("\\$(\\d{1,9})");
    private static final int WHOLE = 100;

    static void check(ResolvedTopology topology, Diagnostics found) {
        ServerVersion version = topology.backbone().version();
        if (version != null) {
            var rules = new MappingRules(version, found);
            topology.clusters()
                    .forEach(c -> c.base()
                            .child("accounts")
                            .each(c.access().accounts(), (a, at) -> rules.all(a.mappings(), at.child("mappings"))));
        }
    }

    private void all(List<Mapping> mappings, Path at) {
        var weights = new HashMap<String, Integer>();
        var destinations = new HashSet<List<String>>();
        boolean perCluster = ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version);
        for (int i = 0; i < mappings.size(); i++) {
            Mapping m = mappings.get(i);
            if (m.subject().isEmpty() || m.to().isEmpty()) {
                continue; // the schema has said so
            }
            if (!SubjectRules.legal(m.subject()) || m.subject().indexOf('"') >= 0) {
                found.add(Code.ST102, at.at(i).child("subject"), """
                        The subject `%s` cannot be mapped.

                        Join tokens with dots, without spaces or quotes; `*` is a whole token and `>` is the last token.
                        """, m.subject());
                continue;
            }
            String wrong = wrong(m, !perCluster);
            if (wrong != null) {
                found.add(Code.ST102, at.at(i).child("to"), """
                        The subject `%s` cannot be mapped to `%s`: %s.

                        Write `{{wildcard(1)}}` for the token at the first `*`, and end both with `>` or neither.
                        """, m.subject(), m.to(), wrong);
            }
            String together = m.subject() + " " + m.site();
            int sum = weights.merge(together + (perCluster ? " " + m.cluster() : ""), m.weight(), Integer::sum);
            if (sum > WHOLE && sum - m.weight() <= WHOLE) {
                found.add(Code.ST102, at.at(i).child("weight"), """
                        The weights of the mappings of `%s` add up to %s.

                        Give each mapping a `weight`, with a sum of 100 or less.""", m.subject(), sum);
            } else if (!destinations.add(List.of(together, m.to()))) {
                found.add(Code.ST102, at.at(i).child("to"), """
                        The subject `%s` is mapped to `%s` twice.

                        Keep one of the two.""", m.subject(), m.to());
            }
        }
    }

    /** The reason why nats-server refuses a destination; null if it takes it. */
    private @Nullable String wrong(Mapping m, boolean allTokens) {
        List<String> from = List.of(m.subject().split("\\.", -1));
        List<String> to = List.of(m.to().split("\\.", -1));
        long wildcards = from.stream().filter("*"::equals).count();
        if (to.contains("*")) {
            return "no message can have a subject with `*`";
        }
        if (!SubjectRules.legal(FUNCTION.matcher(m.to()).replaceAll("x"))) {
            return "this is not a valid subject";
        }
        if (from.contains(">") != to.contains(">")) {
            return "only one of them ends with `>`";
        }
        var used = new TreeSet<Long>();
        for (String token : to) {
            Matcher function = FUNCTION.matcher(token);
            Matcher index = INDEX.matcher(token);
            if (function.matches()) {
                String name = function.group(1).toLowerCase(Locale.ROOT);
                if (!KnownSettings.has("mapping", name, version)) {
                    return "nats-server " + version + " has no function " + Messages.of(name);
                }
                used.addAll(indexes(name, function.group(2)));
            } else if (index.matches()) {
                used.add(Long.valueOf(index.group(1)));
            }
        }
        if (!used.isEmpty() && used.last() > wildcards) {
            return "there is no `*` number " + used.last();
        }
        return allTokens && used.size() < wildcards ? "nats-server " + version + " wants each `*` to be used" : null;
    }

    /** The wildcards that a function refers to. */
    private static Set<Long> indexes(String name, String arguments) {
        List<String> all =
                Arrays.stream(arguments.split(",", -1)).map(String::trim).toList();
        int from = name.equals("partition") ? 1 : 0;
        int to = name.equals("random") ? 0 : name.equals("partition") ? all.size() : 1;
        var indexes = new TreeSet<Long>();
        IntStream.range(from, to)
                .mapToObj(all::get)
                .forEach(a -> indexes.add(a.matches("\\d{1,9}") ? Long.parseLong(a) : Long.MAX_VALUE));
        return indexes;
    }
}
