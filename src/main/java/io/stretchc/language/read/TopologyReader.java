package io.stretchc.language.read;

import io.stretchc.language.syntax.SourceNode;
import io.stretchc.language.syntax.SourceNode.Entry;
import io.stretchc.language.syntax.SourceNode.Mapping;
import io.stretchc.language.syntax.SourceNode.Scalar;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Monitoring;
import io.stretchc.language.topology.Password;
import io.stretchc.language.topology.Ports;
import io.stretchc.language.topology.RouteSeeds;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Tls;
import io.stretchc.language.topology.TlsBlock;
import io.stretchc.language.topology.Topology;
import io.stretchc.language.topology.UniqueTag;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Builds the topology from a source tree. It reports nothing: a value that the schema refused counts as not given,
 * lists keep their length so that paths stay correct, and a missing name is empty.
 */
public final class TopologyReader {
    private static final int DEFAULT_SEEDS = 2;

    private final Map<Class<?>, Function<Fields, @Nullable Object>> own = new HashMap<>();
    private final RecordReader records = new RecordReader(own);

    private TopologyReader(@Nullable ServerVersion version) {
        own.put(UniqueTag.class, TopologyReader::uniqueTag);
        own.put(RouteSeeds.class, TopologyReader::routes);
        own.put(Ports.class, TopologyReader::ports);
        own.put(Monitoring.class, f -> new Monitoring(f.text("monitor_listen"), f.text("http_base_path")));
        own.put(Password.class, TopologyReader::password);
        own.put(Setting.Block.class, f -> SettingReader.block(f.node()));
        own.put(SortedMap.class, TopologyReader::metadata);
        own.put(Tls.class, this::tls);
        own.put(StreamSpec.class, this::stream);
        own.put(StreamSpec.Origin.class, this::origin);
        if (version != null) {
            own.put(ServerVersion.class, f -> version);
        }
    }

    /** Reads the topology of a document, where the cluster may run another release than the declared one; null for that. */
    public static Topology read(SourceNode root, @Nullable ServerVersion version) {
        var f = new Fields(root);
        String leafs = f.under("leaf_listener").text("account");
        var given = new HashMap<String, @Nullable Object>();
        given.put("leaf_account", leafs == null ? null : new AccountName(leafs));
        given.put("accepted", f.list("accept", a -> new Fields(a).text("code", "")));
        return new TopologyReader(version).records.read(Topology.class, f, given);
    }

    private static UniqueTag uniqueTag(Fields f) {
        String value = f.text("unique_value", "server_name");
        return value.equals("none")
                ? UniqueTag.NONE
                : new UniqueTag(f.text("unique_tag", "unique:"), !value.equals("tags"));
    }

    private static RouteSeeds routes(Fields f) {
        Integer seeds = f.integer("seeds_per_site");
        boolean some = f.text("mode", "full_mesh").equals("seeds");
        return new RouteSeeds(!some ? null : seeds == null ? (Integer) DEFAULT_SEEDS : seeds);
    }

    private static Ports ports(Fields f) {
        var ports = new HashMap<String, @Nullable Integer>();
        Ports.PURPOSES.forEach(p -> ports.put(p, f.integer(p)));
        return new Ports(ports);
    }

    private static @Nullable Password password(Fields f) {
        String env = f.text("env");
        String file = f.text("file");
        String bcrypt = f.text("bcrypt");
        return env != null
                ? new Password.Environment(env)
                : file != null ? new Password.IncludedFile(file) : bcrypt == null ? null : new Password.Bcrypt(bcrypt);
    }

    private static SortedMap<String, String> metadata(Fields f) {
        var map = new TreeMap<String, String>();
        for (Entry e : f.node() instanceof Mapping mapping ? mapping.entries() : List.<Entry>of()) {
            if (e.value() instanceof Scalar s) {
                map.put(e.key().text(), s.text());
            }
        }
        return Collections.unmodifiableSortedMap(map);
    }

    private Tls tls(Fields f) {
        var blocks = new LinkedHashMap<String, TlsBlock>();
        for (String kind : Tls.KINDS) {
            if (f.node(kind) instanceof Mapping) {
                blocks.put(kind, records.read(TlsBlock.class, f.under(kind), Map.of()));
            }
        }
        return new Tls(blocks);
    }

    private StreamSpec.Origin origin(Fields f) {
        var given = new HashMap<String, @Nullable Object>();
        if (f.node("subject_transforms") == null) {
            given.put("subject_transforms", null);
        }
        return records.read(StreamSpec.Origin.class, f, given);
    }

    /** A stream. A bucket becomes the stream that the `nats` CLI and the client libraries make for it. */
    private StreamSpec stream(Fields f) {
        var given = new HashMap<String, @Nullable Object>();
        given.put("stated_keys", Collections.unmodifiableSortedSet(new TreeSet<>(f.keys())));
        if (!(f.node("mirror") instanceof Mapping)) {
            given.put("mirror", null);
        }
        String kv = f.text("kv");
        String object = f.text("object");
        if (kv != null || object != null) {
            var name = new StreamName(kv != null ? "KV_" + kv : "OBJ_" + object);
            given.put("name", name);
            given.put("subjects", name.bucket());
            given.put("discard", f.text("discard", "new"));
            given.put("allow_direct", !Boolean.FALSE.equals(f.truth("allow_direct")));
            given.put("allow_rollup", !Boolean.FALSE.equals(f.truth("allow_rollup")));
            Boolean kept = f.truth("deny_delete");
            given.put("deny_delete", kept == null ? (Boolean) (kv != null) : kept);
        }
        if (kv != null) {
            Long history = f.number("history");
            given.put("max_msgs_per_subject", history == null ? (Long) 1L : history);
        }
        return records.read(StreamSpec.class, f, given);
    }
}
