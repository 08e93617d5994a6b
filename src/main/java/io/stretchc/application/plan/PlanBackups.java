package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.BackupSearch;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Finds backups of the streams that have no replica on a reachable server. For each stream, it takes the newest backup
 * that is complete and that the running version can restore. It reports the backups that it skips.
 */
final class PlanBackups {
    private static final Comparator<BackupSearch.Candidate> NEWEST_FIRST = Comparator.comparing(
                    BackupSearch.Candidate::createdAt)
            .reversed()
            .thenComparing(found -> found.backup().directory());

    private final String directory;
    private final Console console;
    private final List<String> skipped = new ArrayList<>();

    PlanBackups(String directory, Console console) {
        this.directory = directory;
        this.console = console;
    }

    /** Returns the input with the usable backups, and with the reasons why others were skipped. */
    PlanInput addTo(PlanInput input) throws BackupException {
        ServerVersion version = input.snapshot().oldestVersion().orElse(ServerFact.SUPPORTED.since());
        var usable = new TreeMap<StreamId, Backup>();
        findCandidates(input)
                .forEach((stream, candidates) -> candidates.stream()
                        .sorted(NEWEST_FIRST)
                        .flatMap(found -> checkUsable(found, version).stream())
                        .findFirst()
                        .ifPresent(backup -> usable.put(stream, backup)));
        return input.withBackups(usable, skipped);
    }

    private Map<StreamId, List<BackupSearch.Candidate>> findCandidates(PlanInput input) throws BackupException {
        var candidates = new TreeMap<StreamId, List<BackupSearch.Candidate>>();
        for (BackupSearch.Candidate found : BackupSearch.findBelow(directory)) {
            String account = accountOf(found, input);
            if (!found.problem().isEmpty()) {
                skip(found.problem());
            } else if (account.isEmpty()) {
                skip("The backup in " + Messages.quote(found.backup().directory())
                        + " belongs to no known account. Move it into a directory named after its account.");
            } else if (!hasReplica(input, account, found.stream())) {
                candidates
                        .computeIfAbsent(new StreamId(account, found.stream()), id -> new ArrayList<>())
                        .add(found);
            }
        }
        return candidates;
    }

    private static boolean hasReplica(PlanInput input, String account, String name) {
        return input.snapshot().stream(account, name)
                .filter(stream -> !stream.live().replicas().isEmpty())
                .isPresent();
    }

    /** Reports a backup that is not used, now and again in the plan. */
    private void skip(String reason) {
        console.say("  Skipped backup: " + reason);
        skipped.add(reason);
    }

    private Optional<Backup> checkUsable(BackupSearch.Candidate found, ServerVersion version) {
        try {
            StoredBackup.Verified checked = found.backup().verify();
            Optional<String> refusal = checked.findRestoreObstacle(version);
            if (refusal.isPresent()) {
                skip(refusal.get());
                return Optional.empty();
            }
            BackupManifest.State counts = checked.file().counts();
            String takenAt = checked.manifest()
                    .map(BackupManifest::createdAt)
                    .map(Instant::toString)
                    .orElse("");
            return Optional.of(new Backup(
                    relativePath(found.backup()),
                    checked.sha256(),
                    takenAt,
                    Files.size(checked.archive()),
                    checked.file().replicas(),
                    counts.messages(),
                    counts.lastSequence()));
        } catch (BackupException e) {
            skip(Messages.toOneLine(e.getMessage()));
        } catch (IOException e) {
            skip("The backup in " + Messages.quote(found.backup().directory()) + " cannot be read.");
        }
        return Optional.empty();
    }

    /** Joins the path with slashes, so that the plan is the same on every operating system. */
    private String relativePath(StoredBackup backup) {
        Path relative = Path.of(directory).relativize(backup.directory());
        String path = StreamSupport.stream(relative.spliterator(), false)
                .map(Path::toString)
                .collect(Collectors.joining("/"));
        return path.isEmpty() ? "." : path;
    }

    /**
     * Returns the account that the manifest or the enclosing directory names, if the topology or the cluster has it. A
     * backup that names none belongs to the only account, if there is just one. Otherwise, the result is empty.
     */
    private static String accountOf(BackupSearch.Candidate found, PlanInput input) {
        String named = found.account();
        List<String> declared = input.topology().backbone().access().clientAccountNames();
        if (declared.contains(named)
                || input.snapshot().streams().stream()
                        .anyMatch(stream -> stream.account().equals(named))) {
            return named;
        }
        return named.isEmpty() && declared.size() == 1 ? declared.get(0) : "";
    }
}
