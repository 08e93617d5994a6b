package io.stretchc.drill.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.drill.random.RandomDrillStream;
import io.stretchc.drill.random.TopologyChange;
import io.stretchc.language.schema.JsonView;
import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.KnownVersions;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A mutable copy of a topology, which drills edit as an operator would. */
public final class TopologyDraft {
    /** Is appended to the name of a server to name the one that joins or replaces it. */
    public static final String NEW_SERVER_SUFFIX = "_new";

    /** The name of the stream that {@link TopologyChange#FIVE_REPLICAS} adds. */
    public static final String FIVE_REPLICA_STREAM = "five";

    /** The account that {@link TopologyChange#ACCOUNT} adds. */
    private static final String NEW_ACCOUNT = "NIGHT";

    private static final String NEW_ACCOUNT_NKEY = "UABB22DG2FQRLOXXWOKZVDYBFODAHSED727MM6LSAU7K4WWYWDRX25K6";
    private static final int NEW_STREAM_LIMIT = 50;
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private final ObjectNode root;
    private final ObjectNode original;
    private int highestPort;

    /** Copies a topology, which must be valid. */
    public TopologyDraft(SourceNode topology) {
        root = (ObjectNode) JsonView.of(topology);
        original = root.deepCopy();
        for (JsonNode ports : root.findValues("ports")) {
            for (JsonNode port : ports) {
                highestPort = Math.max(highestPort, port.asInt());
            }
        }
    }

    /** Returns whether the edits had any effect. Swapping equal tags, for example, has none. */
    public boolean isChanged() {
        return !root.equals(original);
    }

    /** Returns the topology as JSON, which is valid YAML. */
    @Override
    public String toString() {
        return root.toPrettyString() + "\n";
    }

    /** Applies a change. If it concerns servers, it is made in the given site. */
    public void change(TopologyChange change, String site) {
        ArrayNode servers = serversOf(site);
        ObjectNode first = (ObjectNode) servers.get(0);
        switch (change) {
            case GROW -> servers.add(newServerLike(first));
            case RENAME -> replaceServer(servers, 0);
            case RETAG -> swapTags(servers);
            case READDRESS -> assignFreePorts(first);
            case MOVE_SITE -> {
                for (int i = 0; i < servers.size(); i++) {
                    replaceServer(servers, i);
                }
            }
            case THIRD_SITE -> addThirdSite(first);
            case FIVE_REPLICAS -> addFiveReplicaStream();
            case SHRINK -> removeLastServer(servers);
            case REPLICAS -> toggleReplicas(lastStream());
            case PLACEMENT -> assignNextPlacement(lastStream());
            case ACCOUNT -> addAccount();
            case LIMIT -> firstUserAccount().withObject("/jetstream").put("max_streams", NEW_STREAM_LIMIT);
            case UPGRADE -> upgrade();
            case MAINTENANCE -> {
                // Maintenance does not change the topology.
            }
        }
    }

    /** Names the site that is to be the primary of mirrored clusters. */
    public void setPrimary(String site) {
        root.withObject("/cluster/mirroring").put("primary", site);
    }

    public void addStream(ObjectNode declaration) {
        root.withArray("streams").add(declaration);
    }

    /** Enables TLS for routes with the given files. */
    public void secureRoutes(String certificate, String key, String authorities) {
        root.withObject("/tls/cluster")
                .put("cert_file", certificate)
                .put("key_file", key)
                .put("ca_file", authorities);
    }

    /** Declares the server version, and the streams that are marked as declared. */
    public void declare(List<RandomDrillStream> streams, ServerVersion version) {
        root.withObject("/cluster").put("server_version", version.toString());
        streams.stream().filter(RandomDrillStream::declared).forEach(this::declareStream);
    }

    /** Declares a stand-in for each of these servers, in the first site that has none of them. */
    public void declareStandIns(List<String> servers) {
        for (JsonNode site : root.path("sites")) {
            if (servers.stream().noneMatch(site.findValuesAsText("name")::contains)) {
                for (String server : servers) {
                    ObjectNode standIn =
                            ((ObjectNode) site).withArray("stand_ins").addObject();
                    standIn.put("for", server)
                            .set(
                                    "ports",
                                    site.path("servers").path(0).path("ports").deepCopy());
                    assignFreePorts(standIn);
                }
                break;
            }
        }
    }

    private void declareStream(RandomDrillStream stream) {
        ObjectNode spec = StreamDraft.commonSettings(stream).put("replicas", stream.replicas());
        root.withArray("streams").add(spec);
        spec.set("account", firstUserAccount().path("name"));
        var tags = JSON.arrayNode();
        stream.tags().forEach(tags::add);
        for (JsonNode placement : root.path("placements")) {
            if (placement.path("tags").equals(tags)) {
                spec.set("placement", placement.path("name"));
            }
        }
    }

    /** Returns the stream that was declared last, or a detached node if there is none. */
    private ObjectNode lastStream() {
        ArrayNode streams = root.withArray("streams");
        return streams.isEmpty() ? JSON.objectNode() : (ObjectNode) streams.get(streams.size() - 1);
    }

    /** Gives a stream the placement that is declared after its current one, wrapping around. */
    private void assignNextPlacement(ObjectNode stream) {
        JsonNode placements = root.path("placements");
        int next = 0;
        for (int i = 0; i < placements.size(); i++) {
            if (placements.path(i).path("name").equals(stream.path("placement"))) {
                next = (i + 1) % placements.size();
            }
        }
        if (!placements.isEmpty()) {
            stream.set("placement", placements.path(next).path("name"));
        }
    }

    /** Removes the last server and its stand-ins. The server before it takes over its tags. */
    private void removeLastServer(ArrayNode servers) {
        if (servers.size() < 2) {
            return;
        }
        JsonNode removed = servers.remove(servers.size() - 1);
        var tags = new TreeSet<String>();
        ObjectNode other = (ObjectNode) servers.get(servers.size() - 1);
        other.path("tags").forEach(t -> tags.add(t.asText()));
        removed.path("tags").forEach(t -> tags.add(t.asText()));
        tags.forEach(other.putArray("tags")::add);
        for (JsonNode site : root.path("sites")) {
            if (site.path("stand_ins") instanceof ArrayNode standIns) {
                for (int i = standIns.size() - 1; i >= 0; i--) {
                    if (standIns.path(i).path("for").equals(removed.path("name"))) {
                        standIns.remove(i);
                    }
                }
            }
        }
    }

    private void upgrade() {
        ObjectNode cluster = root.withObject("/cluster");
        ServerVersion.parse(cluster.path("server_version").asText())
                .flatMap(KnownVersions::newestOfNextMinor)
                .ifPresent(next -> cluster.put("server_version", next.toString()));
    }

    /** Returns the first account other than the system account, or a detached node if there is none. */
    private ObjectNode firstUserAccount() {
        for (JsonNode account : root.path("accounts")) {
            if (!account.path("system").asBoolean()) {
                return (ObjectNode) account;
            }
        }
        return JSON.objectNode();
    }

    private ArrayNode serversOf(String site) {
        for (JsonNode candidate : root.path("sites")) {
            if (candidate.path("name").asText().equals(site)) {
                return (ArrayNode) candidate.path("servers");
            }
        }
        throw new IllegalArgumentException("no site " + site);
    }

    /** Copies a server, with a new name and free ports. */
    private ObjectNode newServerLike(ObjectNode server) {
        ObjectNode other = server.deepCopy().put("name", server.path("name").asText() + NEW_SERVER_SUFFIX);
        other.remove("unique");
        assignFreePorts(other);
        return other;
    }

    private void assignFreePorts(ObjectNode server) {
        if (server.path("ports") instanceof ObjectNode ports) {
            var names = new ArrayList<String>();
            ports.fieldNames().forEachRemaining(names::add);
            names.forEach(n -> ports.put(n, ++highestPort));
        }
    }

    /** Replaces a server by a new one, which also takes over its stand-ins. */
    private void replaceServer(ArrayNode servers, int index) {
        ObjectNode old = (ObjectNode) servers.get(index);
        ObjectNode next = newServerLike(old);
        servers.set(index, next);
        for (JsonNode site : root.path("sites")) {
            for (JsonNode standIn : site.path("stand_ins")) {
                if (standIn.path("for").equals(old.path("name"))) {
                    ((ObjectNode) standIn).set("for", next.path("name"));
                }
            }
        }
    }

    private static void swapTags(ArrayNode servers) {
        ObjectNode first = (ObjectNode) servers.get(0);
        for (JsonNode other : servers) {
            if (!other.path("tags").equals(first.path("tags"))) {
                JsonNode tags = first.path("tags");
                first.set("tags", other.path("tags"));
                ((ObjectNode) other).set("tags", tags);
                return;
            }
        }
    }

    private void addFiveReplicaStream() {
        ObjectNode stream = root.withArray("streams").addObject();
        stream.put("name", FIVE_REPLICA_STREAM)
                .set("account", firstUserAccount().path("name"));
        stream.put("replicas", 5).putArray("subjects").add(FIVE_REPLICA_STREAM + ".*");
    }

    private void addThirdSite(ObjectNode model) {
        ObjectNode server = JSON.objectNode().put("name", "third_1");
        if (model.has("ports")) {
            server.set("ports", model.path("ports").deepCopy());
            assignFreePorts(server);
        }
        ((ArrayNode) root.path("sites"))
                .addObject()
                .put("name", "third")
                .put("dc", "third")
                .set("servers", JSON.arrayNode().addAll(List.of(server)));
    }

    private static void toggleReplicas(ObjectNode stream) {
        stream.put("replicas", stream.path("replicas").asInt(1) == 3 ? 1 : 3);
    }

    private void addAccount() {
        ObjectNode account = root.withArray("accounts").addObject().put("name", NEW_ACCOUNT);
        account.putArray("users").addObject().put("nkey", NEW_ACCOUNT_NKEY);
    }
}
