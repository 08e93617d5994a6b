package io.stretchc.cli.topology;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cluster.status.Invariant;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.schema.TopologyKey;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.diagnostics.ExplainPages;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc explain}: explains a diagnostic code, an invariant or a topology key. */
@Command(
        name = "explain",
        description = {
            "Explain a finding code or a topology key.",
            "Without an argument, lists all codes of `validate` and `verify`. `stretchc explain topology` lists the"
                    + " top-level keys."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {"  stretchc explain QM102", "  stretchc explain sites.servers.host", "  stretchc explain --versions"})
public final class ExplainCommand extends AbstractCommand {
    private static final String ROOT_KEY = "topology";

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "CODE|KEY",
            completionCandidates = Terms.class,
            description = "Finding code (QM102, IV101) or topology key (sites.servers.host).")
    private @Nullable String term;

    @Option(names = "--versions", description = "List the behaviours that differ between nats-server versions.")
    private boolean listsVersions;

    @Override
    protected ExitCode run(Console console) {
        if (listsVersions) {
            if (term != null) {
                return console.fail(ExitCode.USAGE, "--versions cannot be combined with a code or key");
            }
            console.print(ExplainPages.renderVersions(console.screen()));
            return ExitCode.OK;
        }
        if (term == null) {
            for (Code code : Code.values()) {
                console.out().printf(Locale.ROOT, "%s  %-7s  %s%n", code, code.severity(), code.title());
            }
            for (Invariant invariant : Invariant.values()) {
                console.out().printf(Locale.ROOT, "%s  %-7s  %s%n", invariant, "verify", invariant.title());
            }
            return ExitCode.OK;
        }
        String wanted = term.toUpperCase(Locale.ROOT);
        if (codes().anyMatch(wanted::equals)) {
            console.print(console.screen().reflowPage(Resources.explained(wanted)));
            return ExitCode.OK;
        }
        if (!wanted.matches("[A-Z]{2}\\d+")) {
            return explainKey(console, term);
        }
        String hint = NameSuggester.didYouMean(wanted, codes().toList());
        return console.fail(
                ExitCode.USAGE,
                "unknown code " + Messages.quote(term) + "\n\n"
                        + (hint + " Run `stretchc explain` to list all codes.").strip());
    }

    private static ExitCode explainKey(Console console, String name) {
        TopologyKey topology = Resources.topologySchema().explained();
        // Accept a path as diagnostics print it, with list indexes.
        String path = name.replaceAll("\\[\\d*]", "").replaceFirst("^" + ROOT_KEY + "[.]", "");
        Optional<TopologyKey> key = path.equals(ROOT_KEY)
                ? Optional.of(topology)
                : topology.descendants().filter(k -> k.path().equals(path)).findFirst();
        if (key.isPresent()) {
            console.print(ExplainPages.renderKey(key.get(), console.screen()));
            return ExitCode.OK;
        }
        List<String> suggestions = suggestKeys(topology, path);
        return console.fail(
                ExitCode.USAGE,
                "unknown key " + Messages.quote(name) + "\n\n"
                        + (suggestions.isEmpty()
                                ? "Run `stretchc explain topology` to list the keys."
                                : "Did you mean " + Messages.quoteAll(suggestions) + "?"));
    }

    /** Finds the keys that end with this path, or else with the most similar known path or key name. */
    private static List<String> suggestKeys(TopologyKey root, String path) {
        List<String> paths = root.descendants().map(TopologyKey::path).toList();
        List<String> exactMatches = pathsEndingWith(paths, path);
        if (!exactMatches.isEmpty()) {
            return exactMatches;
        }
        Stream<String> lastSegments = paths.stream().map(known -> known.substring(known.lastIndexOf('.') + 1));
        List<String> candidates =
                Stream.concat(paths.stream(), lastSegments).distinct().toList();
        return NameSuggester.findClosest(path, candidates)
                .map(nearest -> pathsEndingWith(paths, nearest))
                .orElse(List.of());
    }

    private static List<String> pathsEndingWith(List<String> paths, String path) {
        return paths.stream().filter(k -> ("." + k).endsWith("." + path)).toList();
    }

    private static Stream<String> codes() {
        return Stream.concat(
                Arrays.stream(Code.values()).map(Code::name),
                Arrays.stream(Invariant.values()).map(Invariant::name));
    }

    /** The codes and keys that shell completion offers. */
    static final class Terms implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            Stream<String> keys =
                    Resources.topologySchema().explained().descendants().map(TopologyKey::path);
            return Stream.concat(codes(), Stream.concat(Stream.of(ROOT_KEY), keys))
                    .iterator();
        }
    }
}
