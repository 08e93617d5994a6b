package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which Compose files form one project, and loads the projects with those that they include. */
final class ComposeFiles {
    private static final Pattern DEFAULT_NAME = Pattern.compile("(.*/)?(docker-)?compose\\.ya?ml");
    private static final Pattern OVERRIDE_NAME = Pattern.compile(".*\\.override\\.ya?ml");

    /** A file with a top-level key {@code services} or {@code include}. */
    private record Candidate(String file, JsonNode services, Deployments.Origin origin) {}

    private final ReadContext context;
    private final List<Candidate> candidates = new ArrayList<>();

    ComposeFiles(ReadContext context) {
        this.context = context;
    }

    /** Keeps a document if it is a Compose file, and returns whether it is. */
    boolean tryAdd(String file, JsonNode document, Deployments.Origin origin) {
        boolean isCompose = document.path("services").isObject()
                || (document.path("include").isArray() && file.contains("compose"));
        if (isCompose
                && candidates.stream().noneMatch(candidate -> candidate.file().equals(file))) {
            candidates.add(new Candidate(file, document.path("services"), origin));
        }
        return isCompose;
    }

    /** Returns the projects. A file that only was found in a directory is none if another one extends it. */
    List<ComposeProject> loadProjects() throws ConfException {
        var projects = new LinkedHashMap<String, ComposeProject>();
        for (List<String> files : groupIntoProjects()) {
            load(withDefaultOverride(files), null, projects, 0);
        }
        var usedByOthers = new HashSet<String>();
        projects.values().forEach(project -> usedByOthers.addAll(project.extendedFiles()));
        candidates.stream()
                .filter(candidate -> candidate.origin() == Deployments.Origin.NAMED_BY_USER)
                .forEach(candidate -> usedByOthers.remove(FilePaths.normalize(candidate.file())));
        return projects.values().stream()
                .filter(project -> !usedByOthers.contains(FilePaths.normalize(project.file())))
                .toList();
    }

    private void load(
            List<String> files, @Nullable ComposeProject parent, Map<String, ComposeProject> projects, int depth)
            throws ConfException {
        String first = files.get(0);
        InputLimit.REFERENCE_DEPTH.check(depth, first);
        // A file that was found in a directory may have been loaded on its own, without the variables of its parent.
        ComposeProject loaded = projects.get(FilePaths.normalize(first));
        if (loaded != null && (parent == null || loaded.isIncluded())) {
            return;
        }
        if (files.size() > 1) {
            context.addNote("Merged the Compose files " + Messages.quoteAll(files) + ", in this order.");
        }
        ComposeProject project = ComposeProject.load(files, parent, context);
        projects.put(FilePaths.normalize(first), project);
        if (parent == null && files.size() == 1 && project.variable("COMPOSE_FILE") != null) {
            context.addUnverified(
                    first, "`COMPOSE_FILE` selects the files of this project", "Pass those files, in their order.");
        }
        for (JsonNode include : project.section("include")) {
            List<String> paths =
                    include.path("path").valueStream().map(JsonNode::asText).toList();
            if (include.path("has_options").asBoolean()) {
                context.addUnverified(
                        first,
                        "`include` has options besides `path`, which were ignored",
                        "Import the output of `docker compose config`.");
            }
            if (!paths.isEmpty()) {
                load(paths, project, projects, depth + 1);
            }
        }
    }

    private List<List<String>> groupIntoProjects() {
        var groups = new ArrayList<List<Candidate>>();
        for (Candidate candidate : candidates) {
            List<Candidate> last = groups.isEmpty() ? List.of() : groups.get(groups.size() - 1);
            if (candidate.origin() == Deployments.Origin.FOUND_IN_DIRECTORY) {
                if (!OVERRIDE_NAME.matcher(candidate.file()).matches() || !isBesideDefaultFile(candidate)) {
                    groups.add(new ArrayList<>(List.of(candidate)));
                    reportUnmergedOverride(candidate);
                }
            } else if (!last.isEmpty() && overrides(candidate, last.get(0))) {
                last.add(candidate);
            } else {
                groups.add(new ArrayList<>(List.of(candidate)));
            }
        }
        return groups.stream()
                .map(group -> group.stream().map(Candidate::file).toList())
                .toList();
    }

    private boolean isBesideDefaultFile(Candidate override) {
        String base = override.file().replaceFirst("\\.override\\.ya?ml$", ".");
        return candidates.stream()
                .anyMatch(other -> other.file().startsWith(base)
                        && DEFAULT_NAME.matcher(other.file()).matches());
    }

    /** In a directory, nothing tells whether a file such as {@code compose.prod.yaml} is in use. */
    private void reportUnmergedOverride(Candidate candidate) {
        for (Candidate base : candidates) {
            if (isInSameDirectory(candidate, base) && completesServer(candidate, base)) {
                context.addUnverified(
                        candidate.file(),
                        Messages.format("it seems to override `%s`, but was not merged into it", base.file()),
                        "Pass the files that are in use, in the order of `docker compose -f`.");
            }
        }
    }

    private static boolean completesServer(Candidate override, Candidate base) {
        return override.services()
                .propertyStream()
                .anyMatch(service -> isIncomplete(service.getValue())
                        && base.services()
                                .path(service.getKey())
                                .path("image")
                                .asText()
                                .toLowerCase(Locale.ROOT)
                                .contains("nats"));
    }

    /** Files for different hosts may have the same services, but then each is complete and none has a default name. */
    private static boolean overrides(Candidate later, Candidate first) {
        boolean sharesIncompleteService = later.services()
                .propertyStream()
                .anyMatch(service -> first.services().has(service.getKey())
                        && (isIncomplete(service.getValue())
                                || isIncomplete(first.services().get(service.getKey()))));
        boolean hasTypicalNames = DEFAULT_NAME.matcher(first.file()).matches()
                || OVERRIDE_NAME.matcher(later.file()).matches();
        return sharesIncompleteService || (hasTypicalNames && isInSameDirectory(later, first));
    }

    private static boolean isIncomplete(JsonNode service) {
        return Stream.of("image", "build", "extends").noneMatch(service::has);
    }

    private static boolean isInSameDirectory(Candidate one, Candidate other) {
        return FilePaths.directoryOf(one.file()).equals(FilePaths.directoryOf(other.file()));
    }

    /** Compose reads {@code compose.override.yaml} by itself, unless it is given files. */
    private List<String> withDefaultOverride(List<String> files) throws ConfException {
        String first = files.get(0);
        if (files.size() == 1 && DEFAULT_NAME.matcher(first).matches()) {
            for (String stem : List.of("compose", "docker-compose")) {
                for (String extension : List.of(".override.yml", ".override.yaml")) {
                    String override = FilePaths.directoryOf(first) + stem + extension;
                    if (context.files().read(override) != null) {
                        return List.of(first, override);
                    }
                }
            }
        }
        return files;
    }
}
