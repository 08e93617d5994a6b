package io.stretchc.driver.kubernetes;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.compile.AccountsArchive;
import io.stretchc.compiler.compile.PodLayout;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.driver.HostException;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An editable copy of the Secret that stretchc owns in a site. For each pod, it has the configuration file while a server
 * is to run there, the file before that, an {@link Entry} and its {@link BootChecks boot check}. It also records which servers of any site were declared
 * lost.
 */
final class ServersSecret {
    static final Map<String, String> LABELS = Map.of("app.kubernetes.io/managed-by", "stretchc");

    private static final int FORMAT = 1;
    private static final String STATE_KEY = "state.json";
    private static final String PREVIOUS_SUFFIX = ".previous";
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** What a plan has last done to the server of a pod. */
    enum Status {
        @JsonProperty("awaiting_first_start")
        AWAITING_FIRST_START,
        @JsonProperty("started")
        STARTED,
        @JsonProperty("stopped")
        STOPPED,
        @JsonProperty("fenced")
        FENCED
    }

    /**
     * The server of a pod.
     *
     * @param epoch the epoch of the cluster when a plan last started it
     * @param changedBy the id of the plan that replaced its previous file; null if no plan may return to that file
     * @param rolledBackBy the id of the plan whose configuration it did not start with; null if there is none
     */
    record Entry(
            @JsonProperty("server") String server,
            @JsonProperty("role") Role role,
            @JsonProperty("host") String host,
            @JsonProperty("status") Status status,
            @JsonProperty("epoch") long epoch,
            @JsonProperty("changed_by") @Nullable String changedBy,
            @JsonProperty("rolled_back_by") @Nullable String rolledBackBy) {

        static Entry of(ServerLocation server, Status status, long epoch) {
            return new Entry(server.server().text(), server.role(), server.host(), status, epoch, null, null);
        }

        ServerLocation location() {
            return new ServerLocation(new ServerName(server), role, host);
        }

        /** Returns whether this is the given server, and not another generation in the same pod. */
        boolean is(ServerLocation other) {
            return location().instance().equals(other.instance());
        }

        private Entry withHistory(@Nullable String newChangedBy, @Nullable String newRolledBackBy) {
            return new Entry(server, role, host, status, epoch, newChangedBy, newRolledBackBy);
        }
    }

    /** @param losses the epoch in which each server was last declared lost, by {@link ServerLocation#instance}, and the entries of {@link LostSites} */
    private record State(
            @JsonProperty("format") int format,
            @JsonProperty(value = "pods", required = true) SortedMap<String, Entry> pods,
            @JsonProperty(value = "losses", required = true) SortedMap<String, Long> losses,

            @JsonProperty("sites") @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
            List<KnownSite> sites) {}

    private final ObjectNode manifest;
    private final SortedMap<String, String> files;
    private final State state;

    private ServersSecret(ObjectNode manifest, SortedMap<String, String> files, State state) {
        this.manifest = manifest;
        this.files = files;
        this.state = state;
    }

    /** Reads a Secret, or returns an empty one if it does not exist yet. */
    static ServersSecret read(String name, Optional<JsonNode> stored) throws HostException {
        ObjectNode manifest = stored.isPresent() ? stored.get().deepCopy() : newManifest(name);
        SortedMap<String, String> files = unpack(name, manifest);
        String text = files.remove(STATE_KEY);
        try {
            State state = text == null
                    ? new State(FORMAT, new TreeMap<>(), new TreeMap<>(), new ArrayList<>())
                    : JSON.readValue(text, State.class);
            if (state != null && state.format() == FORMAT) {
                return new ServersSecret(manifest, files, state);
            }
        } catch (JsonProcessingException e) {
            // It is reported like an unknown format.
        }
        throw new HostException(Messages.format("""
                Cannot read `%s` in the Secret `%s`: it is damaged, or a newer stretchc wrote it.""", STATE_KEY, name));
    }

    private static SortedMap<String, String> unpack(String name, JsonNode manifest) throws HostException {
        var archive = new AccountsArchive();
        var files = new TreeMap<String, String>();
        try {
            for (Map.Entry<String, JsonNode> item : manifest.path("data").properties()) {
                if (AccountsArchive.isKey(item.getKey())) {
                    archive.read(item.getKey(), item.getValue().binaryValue());
                }
            }
            for (Map.Entry<String, String> file : decode(manifest).entrySet()) {
                if (!AccountsArchive.isKey(file.getKey())) {
                    files.put(file.getKey(), archive.unpack(file.getValue()));
                }
            }
        } catch (IOException e) {
            throw new HostException(
                    Messages.format("Cannot read the accounts in the Secret `%s`: they are missing or damaged.", name));
        }
        return files;
    }

    private static ObjectNode newManifest(String name) {
        ObjectNode manifest = JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        manifest.putObject("metadata").put("name", name).set("labels", JSON.valueToTree(LABELS));
        return manifest;
    }

    /** Returns the content of any Secret as texts. */
    static SortedMap<String, String> decode(JsonNode secret) {
        var texts = new TreeMap<String, String>();
        secret.path("data")
                .forEachEntry((key, value) ->
                        texts.put(key, new String(Base64.getDecoder().decode(value.asText()), StandardCharsets.UTF_8)));
        return texts;
    }

    /** Returns the Secret with the edits. It keeps its resource version, so that it replaces no newer one. */
    JsonNode toManifest() throws HostException {
        var archive = new AccountsArchive();
        var contents = new TreeMap<String, byte[]>();
        files.forEach((key, text) -> contents.put(key, archive.pack(text).getBytes(StandardCharsets.UTF_8)));
        archive.forEach(contents::put);
        contents.put(STATE_KEY, JSON.valueToTree(state).toPrettyString().getBytes(StandardCharsets.UTF_8));
        if (contents.values().stream().mapToLong(content -> content.length).sum() > AccountsArchive.MAX_SECRET_BYTES) {
            throw new HostException(
                    Messages.format("""
                    The Secret `%s` would exceed 1 MiB, and was not changed. For the limits, run `stretchc explain TP119`.""", manifest.at("/metadata/name").asText()));
        }
        contents.forEach(manifest.putObject("data")::put);
        return manifest;
    }

    SortedMap<String, Entry> entries() {
        return state.pods();
    }

    Optional<Entry> entry(String pod) {
        return Optional.ofNullable(state.pods().get(pod));
    }

    Map<String, Long> losses() {
        return state.losses();
    }

    List<KnownSite> knownSites() {
        return state.sites();
    }

    /** Keeps the sites that are no longer declared: their servers may still run. */
    void remember(List<KnownSite> declared) {
        state.sites().removeIf(earlier -> declared.stream().anyMatch(site -> site.replaces(earlier)));
        state.sites().addAll(declared);
    }

    Optional<String> bootCheck(String pod) {
        return Optional.ofNullable(files.get(PodLayout.fileOf(pod) + PodLayout.BOOT_CHECK_SUFFIX));
    }

    Optional<String> file(String pod) {
        return Optional.ofNullable(files.get(PodLayout.fileOf(pod)));
    }

    /** Returns the file before the last change, or the one that a stopped server last ran with. */
    Optional<String> previousFile(String pod) {
        return Optional.ofNullable(files.get(pod + PREVIOUS_SUFFIX));
    }

    void setEntry(String pod, Entry entry) {
        state.pods().put(pod, entry);
    }

    /** Writing the same text again keeps the previous file, so that an interrupted step can still be rolled back. */
    void setFile(String pod, String text) {
        String old = files.put(PodLayout.fileOf(pod), text);
        if (old != null && !old.equals(text)) {
            files.put(pod + PREVIOUS_SUFFIX, old);
        }
    }

    /** Replaces the file of a running server, so that only this plan can undo that. */
    void changeFile(String pod, String text, String planId) {
        boolean differs = !file(pod).equals(Optional.of(text));
        setFile(pod, text);
        entry(pod).ifPresent(entry -> setEntry(pod, entry.withHistory(differs ? planId : entry.changedBy(), null)));
    }

    /** Undoes the last {@link #changeFile}. */
    void restorePreviousFile(String pod) {
        entry(pod).filter(entry -> entry.changedBy() != null).ifPresent(entry -> {
            previousFile(pod).ifPresent(text -> files.put(PodLayout.fileOf(pod), text));
            setEntry(pod, entry.withHistory(null, entry.changedBy()));
        });
    }

    void setLossRecord(String text) {
        files.put(PodLayout.LOSS_RECORD, text);
    }

    void setBootCheck(String pod, String script) {
        files.put(PodLayout.fileOf(pod) + PodLayout.BOOT_CHECK_SUFFIX, script);
    }

    void removeBootCheck(String pod) {
        files.remove(PodLayout.fileOf(pod) + PodLayout.BOOT_CHECK_SUFFIX);
    }

    void removeFile(String pod) {
        String old = files.remove(PodLayout.fileOf(pod));
        if (old != null) {
            files.put(pod + PREVIOUS_SUFFIX, old);
        }
    }

    void forgetLoss(ServerLocation server) {
        state.losses().remove(server.instance());
    }

    /** Adds entries to the record of lost servers. */
    void record(Map<String, Long> epochs) {
        state.losses().putAll(epochs);
    }
}
