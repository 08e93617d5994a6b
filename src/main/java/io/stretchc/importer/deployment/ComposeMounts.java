package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files that a Compose service gets from its {@code configs}, {@code secrets} and bind mounts. */
record ComposeMounts(ComposeProject project, JsonNode service, ReadContext context) implements ServerFiles {
    @Override
    public @Nullable Content find(String path) throws ConfException {
        for (String kind : List.of("configs", "secrets")) {
            JsonNode source = service.path(kind).path(path);
            if (source.isTextual()) {
                return readSource(source.asText(), project.section(kind).path(source.asText()));
            }
        }
        Optional<String> hostPath = findHostPath(path);
        return hostPath.isEmpty() ? null : ServerFiles.readLocalOrCopy(hostPath.get(), project.file(), context);
    }

    @Override
    public Optional<String> explainAbsence(String path) {
        return findHostPath(path).map(hostPath -> Messages.format("""
                from `%s`, which was not found

                Copy it next to this file, and run this command again.""", UnknownText.display(hostPath)));
    }

    /** The mount with the longest path hides the others. */
    private Optional<String> findHostPath(String path) {
        JsonNode volumes = service.path("volumes");
        String target = path;
        while (!volumes.has(target) && target.lastIndexOf('/') > 0) {
            target = target.substring(0, target.lastIndexOf('/'));
        }
        return volumes.hasNonNull(target)
                ? Optional.of(FilePaths.normalize(volumes.get(target).asText() + path.substring(target.length())))
                : Optional.empty();
    }

    private @Nullable Content readSource(String name, JsonNode source) throws ConfException {
        if (source.has("file")) {
            return ServerFiles.readLocalOrCopy(source.get("file").asText(), project.file(), context);
        }
        String text = source.has("environment")
                ? project.variable(source.get("environment").asText())
                : source.path("content").asText(null);
        if (text == null) {
            return null;
        }
        for (String variable : UnknownText.variablesIn(text)) {
            context.addUnverified(
                    project.file(),
                    Messages.format(
                            "Compose substitutes `%s` in the content of `%s`, but it is not set", "$" + variable, name),
                    "Set the variable, in this shell or in `.env`. To leave it to nats-server, write `$$`.");
        }
        return new Content(project.file() + "/" + name, UnknownText.display(text));
    }
}
