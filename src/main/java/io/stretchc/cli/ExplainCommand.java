package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Nearest;
import io.stretchc.language.schema.TopologyKey;
import io.stretchc.render.Explanation;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code stretchc explain}: the meaning of a code or of a key of the topology. */
final class ExplainCommand extends Command {
    final String help = says("""
            Explain a code of `validate` or `verify` and how to fix what it reports, or a key of the topology.

            Without a word, list all codes; `topology` lists the keys of the highest level.

              stretchc explain QM102
              stretchc explain sites.servers.host
              stretchc explain --versions
            """);
    private static final String TOPOLOGY = "topology";
    private final Value<@Nullable String> name =
            add(next("CODE|KEY", "A code, such as QM102 or IV101, or a key, such as sites.servers.host.", "")
                    .type(String.class)
                    .arity("0..1")
                    .completionCandidates(ExplainCommand::words));
    private final Value<Boolean> versions =
            flag("--versions", "List the facts in which releases of nats-server differ, with the evidence.");

    @Override
    ExitCode run(Console console) {
        if (versions.get()) {
            if (name.get() != null) {
                return console.end(ExitCode.USAGE, "--versions takes no code.");
            }
            console.print(Explanation.ofReleases(console.screen()));
            return ExitCode.OK;
        }
        if (name.get() == null) {
            for (Code code : Code.values()) {
                console.out().printf(Locale.ROOT, "%s  %-7s  %s%n", code, code.severity(), code.title());
            }
            for (Invariant invariant : Invariant.values()) {
                console.out().printf(Locale.ROOT, "%s  %-7s  %s%n", invariant, "verify", invariant.title());
            }
            return ExitCode.OK;
        }
        String wanted = name.get().toUpperCase(Locale.ROOT);
        if (codes().anyMatch(wanted::equals)) {
            console.print(console.screen().page(Resources.explained(wanted)));
            return ExitCode.OK;
        }
        if (!wanted.matches("[A-Z]{2}\\d+")) {
            return key(console, name.get());
        }
        String hint = Nearest.question(wanted, codes().toList());
        return console.end(
                ExitCode.USAGE,
                "there is no code " + Messages.of(name.get()) + "." + hint + " `stretchc explain` lists all codes.");
    }

    private static ExitCode key(Console console, String name) {
        TopologyKey topology = Resources.topologySchema().explained();
        // as in messages, which number the entries of lists
        String path = name.replaceAll("\\[\\d*]", "").replaceFirst("^" + TOPOLOGY + "[.]", "");
        Optional<TopologyKey> key = path.equals(TOPOLOGY)
                ? Optional.of(topology)
                : topology.all().filter(k -> k.path().equals(path)).findFirst();
        if (key.isPresent()) {
            console.print(Explanation.of(key.get(), console.screen()));
            return ExitCode.OK;
        }
        List<String> like = like(topology, path);
        return console.end(
                ExitCode.USAGE,
                "there is no key " + Messages.of(name) + ". "
                        + (like.isEmpty()
                                ? "`stretchc explain topology` lists the keys, and `stretchc explain` all codes."
                                : "Did you mean " + Messages.all(like) + "?"));
    }

    /** The keys that end with this one, or with the known one to which it is nearest. */
    private static List<String> like(TopologyKey topology, String path) {
        List<String> all = topology.all().map(TopologyKey::path).toList();
        List<String> ending = ending(all, path);
        return !ending.isEmpty()
                ? ending
                : Nearest.to(
                                path,
                                Stream.concat(all.stream(), all.stream().map(k -> k.substring(k.lastIndexOf('.') + 1)))
                                        .distinct()
                                        .toList())
                        .map(near -> ending(all, near))
                        .orElse(List.of());
    }

    private static List<String> ending(List<String> all, String path) {
        return all.stream().filter(k -> ("." + k).endsWith("." + path)).toList();
    }

    private static Stream<String> codes() {
        return Stream.concat(
                Arrays.stream(Code.values()).map(Code::name),
                Arrays.stream(Invariant.values()).map(Invariant::name));
    }

    /** What the completion of a shell offers. */
    private static Iterator<String> words() {
        Stream<TopologyKey> keys = Resources.topologySchema().explained().all();
        return Stream.concat(codes(), Stream.concat(Stream.of(TOPOLOGY), keys.map(TopologyKey::path)))
                .iterator();
    }
}
