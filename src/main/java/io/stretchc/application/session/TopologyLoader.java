package io.stretchc.application.session;

import io.stretchc.compiler.check.CheckedTopology;
import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.resolve.IntermediateConfiguration;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.LinkVariables;
import io.stretchc.importer.InputKind;
import io.stretchc.importer.InputKindDetector;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Diagnostic;
import io.stretchc.language.diag.Span;
import io.stretchc.language.syntax.Inheritance;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.io.File;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads topology files for commands. */
public final class TopologyLoader {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyLoader.class);

    private TopologyLoader() {}

    /** A file and the bases that it extends, with their topology and findings. */
    public record Loaded(SourceText source, List<SourceText> bases, CheckedTopology checked) {
        public Loaded(SourceText source, CheckedTopology checked) {
            this(source, List.of(), checked);
        }

        public List<SourceText> texts() {
            return Stream.concat(Stream.of(source), bases.stream()).toList();
        }
    }

    /**
     * Reads a topology. If it has errors, prints them and ends the command.
     *
     * @param version the version to assume instead of the declared one
     */
    public static ResolvedTopology read(Console console, String file, @Nullable ServerVersion version) {
        return Objects.requireNonNull(check(console, file, version).topology());
    }

    /** Like {@link #read}, but also returns the hash and the warnings of the file. */
    static CheckedTopology check(Console console, String file, @Nullable ServerVersion version) {
        Loaded loaded = load(console, file, version);
        if (loaded.checked.failed()) {
            console.err()
                    .print(DiagnosticReporter.render(
                            List.of(loaded), DiagnosticReporter.Format.text, console.messageScreen()));
            throw new CommandExitException(ExitCode.INVALID, null);
        }
        return loaded.checked;
    }

    /**
     * Reads and checks a topology; the caller reports the findings.
     *
     * @param version to assume instead of the declared one
     */
    public static Loaded load(Console console, String file, @Nullable ServerVersion version) {
        LOG.debug("Reading topology {} for {}", file, version == null ? "its declared version" : "version " + version);
        TopologyFiles files = TopologyFiles.read(file, console.in());
        SourceText source = files.named();
        String text = source.text();
        if (text == null) {
            return new Loaded(source, CheckedTopology.unread(source.diagnostics()));
        }
        CheckedTopology checked = CheckedTopology.of(Resources::topologySchema, files.merged(), version);
        checked.mirrored()
                .ifPresent(mirrored -> Objects.requireNonNull(checked.topology())
                        .clusters()
                        .forEach(cluster ->
                                console.deriveVariables(LinkVariables.derive(cluster, console.environment()))));
        Optional.ofNullable(checked.topology())
                .ifPresent(topology -> console.ignoreVariables(PeerUrls.findAmbiguousVariables(topology.backbone())));
        InputKind kind =
                checked.failed() && files.bases().isEmpty() ? InputKindDetector.detect(file, text) : InputKind.TOPOLOGY;
        return kind.contradicts(InputKind.TOPOLOGY)
                ? ofOtherKind(file, kind)
                : new Loaded(source, files.bases(), applyView(checked, console.view(), file));
    }

    /** Reads a topology with mirrored clusters as a whole. Returns empty for any other, and if a site is selected. */
    public static Optional<MirroredFile> findMirrored(Console console, String file) {
        boolean canBeReadAgain = GitFile.isRevisionName(file) || new File(file).isFile();
        String text = canBeReadAgain ? SourceText.read(file, console.in()).text() : null;
        if (text == null || !(text.contains("mirroring") || text.contains(Inheritance.KEY))) {
            return Optional.empty(); // This spares most topologies a second validation.
        }
        CheckedTopology checked = load(console, file, null).checked();
        return checked.mirrored().map(topology -> new MirroredFile(file, checked.hash(), topology));
    }

    private static CheckedTopology applyView(CheckedTopology declared, TopologyView view, String file) {
        CheckedTopology checked = selectSite(declared, view.site(), file);
        IntermediateConfiguration intermediate = view.intermediate();
        ResolvedTopology topology = checked.topology();
        return intermediate == null || topology == null || checked.failed()
                ? checked
                : new CheckedTopology(
                        intermediate.applyTo(topology), checked.document(), checked.diagnostics(), checked.accepted());
    }

    private static CheckedTopology selectSite(CheckedTopology checked, @Nullable SiteView view, String file) {
        if (view == null || checked.failed()) {
            return checked;
        }
        MirroredTopology mirrored = checked.mirrored()
                .orElseThrow(() -> new CommandExitException(ExitCode.USAGE, Messages.format("""
                        cannot select site `%s`: the topology `%s` has no `cluster.mirroring`

                        Its sites form one cluster. Omit `--in-site`.""", view.site(), file)));
        if (!mirrored.sites().contains(view.site())) {
            throw new CommandExitException(ExitCode.USAGE, Messages.format("""
                    the topology has no site `%s`

                    Its sites are %s.""", view.site(), mirrored.sites()));
        }
        return new CheckedTopology(
                mirrored.resolve(view), checked.document(), checked.diagnostics(), checked.accepted());
    }

    /** The text is left out, because a finding shows its line, and other files may have secrets. */
    private static Loaded ofOtherKind(String file, InputKind kind) {
        String message = "This file is " + kind.title() + ", not a topology.";
        List<Diagnostic> findings = List.of(new Diagnostic(
                Code.FS105, Code.FS105.severity(), file, Span.START, message, kind.alternative(), List.of()));
        return new Loaded(new SourceText(file, null, findings), CheckedTopology.unread(findings));
    }
}
