package io.stretchc.driver;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.driver.KeptStoreFiles.Directory;
import io.stretchc.driver.KeptStoreFiles.Measurement;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.CopyProgress;
import io.stretchc.recovery.steps.ShellWord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * The store of a server on a host or in a pod, through the functions of {@code store.sh}. Backups stay in the store.
 *
 * @param machine the name of the host or the pod
 */
public record ShellStoreFiles(Shell shell, String machine, String store) implements StoreFiles, KeptStoreFiles {
    private static final String FUNCTIONS = PackagedText.read("driver/store.sh");

    /** No call handles more than a batch of content, so this holds for a store of any size. */
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private static final long BATCH_BYTES = 128L << 20;

    /** Runs a script with {@code sh} where the store is. */
    public interface Shell {
        ProcessResult run(String script, Duration timeout) throws HostException;
    }

    @Override
    public String describe(String path) {
        return Messages.escapeControls(machine + ":" + (path.equals(".") ? store : store + "/" + path));
    }

    @Override
    public Listing list(String base, List<String> paths) throws HostException {
        return parseListing(run(call("list_files", List.of(base, "0"), paths)));
    }

    @Override
    public void share(List<StoredFile> linkable, List<StoredFile> others, String directory) throws HostException {
        run(call("reflink_files", List.of(directory), pathsOf(linkable, others)) + " || "
                + call("link_files", List.of(directory), pathsOf(linkable, List.of())));
    }

    @Override
    public void copy(List<StoredFile> files, String directory, CopyProgress progress) throws HostException {
        runInBatches("copy_files", directory, files, progress);
    }

    @Override
    public void commit(String directory, String backup) throws HostException {
        run(call("commit_backup", List.of(directory, backup, MARKER, MARKER_TEXT), List.of()));
    }

    @Override
    public void delete(String path) throws HostException {
        run(call("delete_path", List.of(path), List.of()));
    }

    @Override
    public String separate(String backup, CopyProgress progress) throws HostException {
        Listing linked = listLinked(backup);
        StoreFiles.requireSpace(linked.files(), linked.freeBytes(), describe("."));
        runInBatches("unlink_files", backup, linked.files(), progress);
        if (!linked.files().isEmpty() && !listLinked(backup).files().isEmpty()) {
            throw new HostException("Some of its files were not replaced by copies.");
        }
        return describe(backup);
    }

    private Listing listLinked(String backup) throws HostException {
        return parseListing(run(call("list_files", List.of(backup, "1"), List.of(DATA_DIRECTORY))));
    }

    @Override
    public void release(String backup) throws HostException {
        delete(backup + "/" + MARKER);
    }

    @Override
    public Optional<Measurement> measure(List<String> prefixes) throws HostException {
        String output = run(call("measure_store", List.of(), prefixes));
        try {
            List<String[]> lines =
                    decode(output).lines().map(line -> line.split("\t", -1)).toList();
            return lines.isEmpty() ? Optional.empty() : Optional.of(parseMeasurement(lines));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadableListing();
        }
    }

    /** The first line has the volume, and each further one a directory. */
    private Measurement parseMeasurement(List<String[]> lines) throws IOException {
        if (lines.stream().anyMatch(fields -> fields.length != 4)) {
            throw new IOException("unexpected line");
        }
        List<Directory> directories = lines.stream()
                .skip(1)
                .map(fields -> new Directory(
                        fields[0],
                        store + "/" + fields[0],
                        Long.parseLong(fields[1]),
                        Long.parseLong(fields[2]),
                        Long.parseLong(fields[3]),
                        /* isOnVolume= */ true))
                .toList();
        String[] volume = lines.get(0);
        long blockBytes = Long.parseLong(volume[3]);
        return new Measurement(
                volume[0], Long.parseLong(volume[1]) * blockBytes, Long.parseLong(volume[2]) * blockBytes, directories);
    }

    @Override
    public void prune(Directory directory, List<String> stores) throws HostException {
        run(call("prune_directory", List.of(directory.name(), KeptStore.PARTIAL_SUFFIX), stores));
    }

    private void runInBatches(String function, String directory, List<StoredFile> files, CopyProgress progress)
            throws HostException {
        long totalBytes = StoredFile.totalSize(files);
        long doneBytes = 0;
        int next = 0;
        while (next < files.size()) {
            var batch = new ArrayList<String>();
            long endOfBatch = doneBytes + BATCH_BYTES;
            while (next < files.size() && doneBytes < endOfBatch) {
                StoredFile file = files.get(next++);
                batch.add(file.path());
                doneBytes += file.size();
            }
            run(call(function, List.of(directory), batch));
            progress.update(doneBytes, totalBytes);
        }
    }

    private static List<String> pathsOf(List<StoredFile> first, List<StoredFile> second) {
        return Stream.concat(first.stream(), second.stream())
                .map(StoredFile::path)
                .toList();
    }

    private static String call(String function, List<String> arguments, List<String> paths) {
        return Stream.of(List.of(function), arguments, paths)
                .flatMap(List::stream)
                .map(ShellWord::quote)
                .collect(Collectors.joining(" "));
    }

    /** The calls form one block, so a script that arrives only in part does nothing. */
    @CanIgnoreReturnValue
    private String run(String calls) throws HostException {
        ProcessResult result = shell.run(
                FUNCTIONS + "store=" + ShellWord.quote(store) + "\n{\n" + calls + "\n} </dev/null\n", TIMEOUT);
        if (!result.isSuccess()) {
            // The first line of the errors is the script's. kubectl adds only the exit code.
            String cause = result.err()
                    .lines()
                    .findFirst()
                    .map(Messages::sanitizeSentence)
                    .orElseGet(result::failureReason);
            throw new HostException(Messages.format("A command on `%s` failed: %s.", machine, cause));
        }
        return result.out();
    }

    private Listing parseListing(String output) throws HostException {
        try {
            return parseLines(decode(output));
        } catch (IOException | IllegalArgumentException e) {
            throw unreadableListing();
        }
    }

    /** A listing that was cut short must not pass for a small store. The checksum of gzip rules that out. */
    private static String decode(String output) throws IOException {
        try (var text = new GZIPInputStream(
                new ByteArrayInputStream(Base64.getMimeDecoder().decode(output)))) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HostException unreadableListing() {
        return new HostException("The list of the files in " + describe(".") + " is unreadable.");
    }

    private static Listing parseLines(String text) throws IOException {
        boolean hasData = false;
        long freeBytes = 0;
        var backups = new ArrayList<String>();
        var files = new ArrayList<StoredFile>();
        for (String line : text.lines().toList()) {
            String[] fields = line.split("\t", -1);
            switch (fields[0] + "/" + fields.length) {
                case "data/1" -> hasData = true;
                case "free/3" -> freeBytes = Long.parseLong(fields[1]) * Long.parseLong(fields[2]);
                case "backup/2" -> backups.add(fields[1]);
                case "file/4" ->
                    files.add(new StoredFile(fields[3], Long.parseLong(fields[1]), Long.parseLong(fields[2])));
                default -> throw new IOException("unexpected line: " + line);
            }
        }
        return new Listing(hasData, freeBytes, backups, files);
    }
}
