package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files that a container gets from ConfigMaps and Secrets. */
record PodVolumes(PodWorkload workload, JsonNode container, KubernetesData data) implements ServerFiles {
    @Override
    public @Nullable Content find(String path) {
        if (container.path("volumeMounts").isEmpty()) {
            return findByName(FilePaths.nameOf(path));
        }
        JsonNode mount = findMount(path);
        if (mount.isMissingNode()) {
            return null;
        }
        String inVolume = FilePaths.normalize(mount.path("subPath").asText("") + "/"
                        + path.substring(mountPath(mount).length()))
                .replaceFirst("^/", "");
        Content content = null;
        for (Projection projection : projectionsOf(mount)) {
            Content found = projection.find(inVolume);
            content = found == null ? content : found;
        }
        return content == null || UnknownText.isIn(content.text()) ? null : content;
    }

    @Override
    public Optional<String> explainAbsence(String path) {
        for (Projection projection : projectionsOf(findMount(path))) {
            if (projection.source() == null) {
                return Optional.of(Messages.format("""
                        from the %s `%s`, which is not in these files

                        Pass its manifest too. For a kustomization, import the output of `kubectl kustomize`.
                        """, projection.kind(), projection.name()));
            }
        }
        return Optional.empty();
    }

    /** A manifest without mounts is incomplete, so the only ConfigMap with such a key must be the one. */
    private @Nullable Content findByName(String name) {
        List<Content> matches = data.configMaps().stream()
                .flatMap(configMap -> Stream.ofNullable(configMap.content(name)))
                .toList();
        return matches.size() == 1 ? matches.get(0) : null;
    }

    /** The mount with the longest path hides the others. */
    private JsonNode findMount(String path) {
        return container
                .path("volumeMounts")
                .valueStream()
                .filter(mount -> (path + "/").startsWith(mountPath(mount) + "/"))
                .max(Comparator.comparingInt(mount -> mountPath(mount).length()))
                .orElse(MissingNode.getInstance());
    }

    private static String mountPath(JsonNode mount) {
        return FilePaths.resolve("/", mount.path("mountPath").asText());
    }

    private List<Projection> projectionsOf(JsonNode mount) {
        var projections = new ArrayList<Projection>();
        for (JsonNode volume : workload.pod().at("/spec/volumes")) {
            if (volume.path("name").equals(mount.path("name")) && !mount.has("subPathExpr")) {
                for (JsonNode part : volume.has("projected") ? volume.at("/projected/sources") : List.of(volume)) {
                    addProjection(KubernetesData.CONFIG_MAP, part.path("configMap"), projections);
                    addProjection(KubernetesData.SECRET, part.path("secret"), projections);
                }
            }
        }
        return projections;
    }

    private void addProjection(String kind, JsonNode reference, List<Projection> projections) {
        if (reference.isObject()) {
            String name =
                    reference.path("secretName").asText(reference.path("name").asText());
            projections.add(new Projection(kind, name, data.find(kind, name, workload), reference.path("items")));
        }
    }

    /**
     * A ConfigMap or Secret in a volume.
     *
     * @param source null if it is not among the manifests
     * @param items the keys to mount, with their paths; empty for all keys under their own names
     */
    private record Projection(String kind, String name, KubernetesData.@Nullable Source source, JsonNode items) {
        @Nullable
        Content find(String path) {
            if (source == null) {
                return null;
            }
            for (JsonNode item : items) {
                if (FilePaths.normalize(item.path("path").asText()).equals(path)) {
                    return source.content(item.path("key").asText());
                }
            }
            return items.isEmpty() ? source.content(path) : null;
        }
    }
}
