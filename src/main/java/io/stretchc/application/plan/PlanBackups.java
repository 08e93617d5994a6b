package io.stretchc.application.plan;

import io.stretchc.application.session.Console;
import io.stretchc.backups.manifest.BackupManifest;
import io.stretchc.backups.store.BackupException;
import io.stretchc.backups.store.BackupSearch;
import io.stretchc.backups.store.StoredBackup;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.PlanInput;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * Looks for backups of the streams of which no answering server holds a copy. For each stream it takes the newest backup that is complete and that the running version can restore; it reports those that it skips.
 */
record PlanBackups(String directory, Console console, List<String> unused) {
    /** The same input with the backups that were found. */
    PlanInput into(PlanInput input) throws BackupException {
        var lost = new TreeMap<StreamId, List<BackupSearch.Found>>();
        for (BackupSearch.Found f : BackupSearch.below(directory)) {
            String account = account(f, input);
            if (!f.fault().isEmpty()) {
                unused(f.fault());
            } else if (account.isEmpty()) {
                unused(
                        "The backup in "
                                + Messages.of(f.backup().directory())
                                + " does not say which account it belongs to; put it into a directory with the name of the account.");
            } else if (input.snapshot().stream(account, f.stream())
                    .filter(s -> !s.now().copies().isEmpty())
                    .isEmpty()) {
                lost.computeIfAbsent(new StreamId(account, f.stream()), k -> new ArrayList<>())
                        .add(f);
            }
        }
        var kept = new TreeMap<StreamId, Backup>();
        ServerVersion version = input.snapshot().release().orElse(ServerFact.SUPPORTED.since());
        Comparator<BackupSearch.Found> newest = Comparator.comparing(BackupSearch.Found::made)
                .reversed()
                .thenComparing(f -> f.backup().directory());
        lost.forEach((stream, of) -> of.stream()
                .sorted(newest)
                .flatMap(f -> usable(f, version).stream())
                .findFirst()
                .ifPresent(backup -> kept.put(stream, backup)));
        return new PlanInput(
                input.topology(),
                input.source(),
                input.snapshot(),
                input.fingerprint(),
                input.technique(),
                kept,
                unused);
    }

    /** Reports a backup that is not used, at once and again in the plan. */
    private void unused(String why) {
        console.say("  not used: " + why);
        unused.add(why);
    }

    private Optional<Backup> usable(BackupSearch.Found f, ServerVersion version) {
        try {
            StoredBackup.Whole whole = f.backup().check();
            Optional<String> refusal = whole.refusal(version);
            if (refusal.isPresent()) {
                unused(refusal.get());
                return Optional.empty();
            }
            BackupManifest.State counts = whole.file().counts();
            long bytes = java.nio.file.Files.size(whole.archive());
            String taken = whole.manifest()
                    .map(BackupManifest::taken)
                    .map(Instant::toString)
                    .orElse("");
            return Optional.of(new Backup(
                    path(f.backup()),
                    whole.sha256(),
                    taken,
                    bytes,
                    whole.file().replicas(),
                    counts.messages(),
                    counts.lastSequence()));
        } catch (BackupException e) {
            unused(e.getMessage());
        } catch (java.io.IOException e) {
            unused("The backup in " + Messages.of(f.backup().directory()) + " cannot be read.");
        }
        return Optional.empty();
    }

    private String path(StoredBackup backup) {
        Path below = Path.of(directory).relativize(backup.directory());
        String path = StreamSupport.stream(below.spliterator(), false)
                .map(Path::toString)
                .collect(Collectors.joining("/"));
        return path.isEmpty() ? "." : path;
    }

    /** The account in its manifest or that of the directory around it, if the topology has it; else the only account that there is. */
    private static String account(BackupSearch.Found f, PlanInput input) {
        List<String> known = input.topology().backbone().access().served();
        if (known.contains(f.account())) {
            return f.account();
        }
        boolean seen =
                input.snapshot().streams().stream().anyMatch(s -> s.account().equals(f.account()));
        return seen ? f.account() : f.account().isEmpty() && known.size() == 1 ? known.get(0) : "";
    }
}
