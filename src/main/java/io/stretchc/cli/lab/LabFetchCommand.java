package io.stretchc.cli.lab;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.binary.BinaryException;
import io.stretchc.binary.BinaryFinder;
import io.stretchc.binary.ServerBinary;
import io.stretchc.binary.SourceName;
import io.stretchc.binary.WantedVersion;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.EnumConverter;
import io.stretchc.cli.common.UsageException;
import io.stretchc.cli.common.ViewFormat;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc lab fetch}: finds or downloads nats-server binaries. */
@Command(
        name = "fetch",
        description = {
            "Find or download nats-server binaries, and print their paths.",
            "Searches STRETCHC_NATS_SERVER (a list of paths, separated as in PATH), then PATH, then the"
                    + " cache (STRETCHC_CACHE, XDG_CACHE_HOME/stretchc or ~/.cache/stretchc).",
            "Downloads a missing version into the cache. It tries the official release archive, a Debian"
                    + " package and `go install`, in that order, and stops at a checksum mismatch. The Python wheel"
                    + " is a third-party build, and is used only with --from wheel."
        },
        footerHeading = AbstractCommand.EXAMPLES,
        footer = {
            "  stretchc lab fetch 2.12.15",
            "  stretchc lab fetch 2.9.10 2.10.27 --from debian",
            "  stretchc lab fetch --list --format json"
        })
final class LabFetchCommand extends AbstractCommand {

    @Parameters(
            arity = "0..*",
            paramLabel = "[VERSION...]",
            hideParamSyntax = true,
            description =
                    "Exact version, such as 2.12.15, or a minor version, such as 2.12, to match any installed patch.")
    private List<String> versionArguments = List.of();

    @Option(
            names = "--from",
            paramLabel = "SOURCE",
            converter = EnumConverter.ForSourceName.class,
            description =
                    "Download only from this source, even if the version is installed: release, debian, go or wheel.")
    private @Nullable SourceName source;

    @Option(
            names = "--list",
            description = "List the installed binaries, optionally only those of VERSION. Downloads nothing.")
    private boolean listOnly;

    @Option(names = "--format", paramLabel = "F", description = "Output format: text or json (default: text).")
    private ViewFormat format = ViewFormat.text;

    @Override
    protected ExitCode run(Console console) throws BinaryException {
        List<WantedVersion> versions =
                versionArguments.stream().map(LabFetchCommand::parseVersion).toList();
        checkUsage(versions);
        var finder = new BinaryFinder(console.environment(), console::say, InstantSource.system());
        return listOnly ? list(versions, finder, console) : fetch(versions, finder, console);
    }

    /**
     * This is not a picocli converter, since picocli reports an argument that one rejects as "unmatched", without the
     * reason.
     */
    private static WantedVersion parseVersion(String argument) {
        return WantedVersion.parse(argument)
                .orElseThrow(() -> new UsageException("invalid version " + Messages.quote(argument)
                        + ": expected a version such as 2.12.15 or 2.12"));
    }

    private void checkUsage(List<WantedVersion> versions) {
        if (versions.isEmpty() && !listOnly) {
            throw new UsageException(
                    "missing argument VERSION, such as 2.12.15\n\nTo list the installed binaries, pass `--list`.");
        }
        if (listOnly && source != null) {
            throw new UsageException("--from cannot be used with --list");
        }
        Optional<WantedVersion> line =
                versions.stream().filter(WantedVersion::anyPatch).findFirst();
        if (source != null && line.isPresent()) {
            throw new UsageException("--from needs an exact version, such as " + line.get() + ".1, not " + line.get());
        }
    }

    private ExitCode list(List<WantedVersion> versions, BinaryFinder finder, Console console) throws BinaryException {
        List<ServerBinary> present = finder.findAll().stream()
                .filter(b -> versions.isEmpty() || versions.stream().anyMatch(v -> v.matches(b.version())))
                .toList();
        List<String> missing = versions.stream()
                .filter(v -> present.stream().noneMatch(b -> v.matches(b.version())))
                .map(WantedVersion::toString)
                .toList();
        ExitCode exit = printBinaries(present, missing, console);
        missing.forEach(v -> console.say("nats-server " + v + " is not installed."));
        return exit;
    }

    /** Fetches every version, continuing after one fails. */
    private ExitCode fetch(List<WantedVersion> versions, BinaryFinder finder, Console console) {
        var fetched = new ArrayList<ServerBinary>();
        var missing = new ArrayList<String>();
        for (WantedVersion version : versions) {
            try {
                fetched.add(source == null ? finder.fetch(version) : finder.fetchFrom(source, version.lowest()));
            } catch (BinaryException e) {
                missing.add(version.toString());
                console.fail(ExitCode.of(e), e.getMessage());
            }
        }
        return printBinaries(fetched, missing, console);
    }

    /** Prints the binaries. After a fetch, the text format has only their paths, for use in scripts. */
    private ExitCode printBinaries(List<ServerBinary> binaries, List<String> missing, Console console) {
        if (format == ViewFormat.json) {
            console.print(JsonResult.document(
                    new FetchJson(binaries.stream().map(BinaryJson::of).toList(), missing)));
        } else {
            binaries.forEach(binary -> console.print(formatLine(binary) + "\n"));
        }
        return missing.isEmpty() ? ExitCode.OK : ExitCode.UNREACHABLE;
    }

    private String formatLine(ServerBinary binary) {
        return listOnly
                ? "%-9s  %-20s  %s".formatted(binary.version(), binary.origin(), binary.executable())
                : binary.executable().toString();
    }

    private record FetchJson(
            @JsonProperty("binaries") List<BinaryJson> binaries,
            @JsonProperty("missing") List<String> missing) {}

    private record BinaryJson(
            @JsonProperty("version") String version,
            @JsonProperty("origin") String origin,
            @JsonProperty("path") String path) {
        static BinaryJson of(ServerBinary binary) {
            return new BinaryJson(
                    binary.version().toString(),
                    binary.origin().toString(),
                    binary.executable().toString());
        }
    }
}
