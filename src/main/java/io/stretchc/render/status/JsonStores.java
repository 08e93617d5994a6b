package io.stretchc.render.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.cluster.host.KeptStore;
import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.cluster.host.StoreInventory;
import io.stretchc.cluster.host.StoreVolume;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import java.util.List;
import java.util.Optional;

/** The key {@code stores} of a status. */
record JsonStores(
        @JsonProperty("kept") List<KeptJson> kept,
        @JsonProperty("volumes") List<VolumeJson> volumes,
        @JsonProperty("not_inspected") List<GapJson> uninspected) {
    record KeptJson(
            @JsonProperty("id") String id,
            @JsonProperty("kind") String kind,
            @JsonProperty("server") ServerName server,
            @JsonProperty("host") String host,
            @JsonProperty("path") String path,
            @JsonProperty("bytes") long bytes,
            @JsonProperty("deletable") boolean deletable) {}

    record VolumeJson(
            @JsonProperty("host") String host,
            @JsonProperty("servers") List<String> servers,
            @JsonProperty("total_bytes") long totalBytes,
            @JsonProperty("free_bytes") long freeBytes,
            @JsonProperty("kept_bytes") long keptBytes,
            @JsonProperty("available_bytes") long availableBytes,
            @JsonProperty("limit_bytes") long limitBytes,
            @JsonProperty("may_fill") boolean mayFill) {}

    record GapJson(
            @JsonProperty("host") String host,
            @JsonProperty("reason") String reason) {}

    /** Returns nothing for the status of a snapshot file. */
    static Optional<JsonStores> of(StoreInventory inventory) {
        if (inventory.equals(StoreInventory.NONE)) {
            return Optional.empty();
        }
        return Optional.of(new JsonStores(
                inventory.keptStores().stream().map(JsonStores::toJson).toList(),
                inventory.volumes().stream().map(JsonStores::toJson).toList(),
                inventory.uninspected().entrySet().stream()
                        .map(gap -> new GapJson(gap.getKey(), gap.getValue()))
                        .toList()));
    }

    private static KeptJson toJson(KeptStore store) {
        return new KeptJson(
                store.id(),
                JsonResult.word(store.kind()),
                store.server().server(),
                store.server().host(),
                store.path(),
                store.bytes(),
                store.isDeletable());
    }

    private static VolumeJson toJson(StoreVolume volume) {
        return new VolumeJson(
                volume.host(),
                volume.servers().stream().map(ServerLocation::instance).toList(),
                volume.totalBytes(),
                volume.freeBytes(),
                volume.keptBytes(),
                volume.availableBytes(),
                volume.limitBytes(),
                volume.mayFill());
    }
}
