package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Finds the servers among the services of a Compose project. */
record ComposeServers(ComposeProject project, ReadContext context) {
    private static final String PROFILES_VARIABLE = "COMPOSE_PROFILES";

    /** A service that runs nats-server, or seems to. */
    private record Service(ServerContainer container, JsonNode definition) {
        String name() {
            return container.name();
        }

        List<String> profiles() {
            return definition
                    .path("profiles")
                    .valueStream()
                    .map(JsonNode::asText)
                    .toList();
        }
    }

    List<DeployedServer> findServers() throws ConfException {
        var services = new ArrayList<Service>();
        project.section("services").forEachEntry((name, definition) -> {
            var container = new ServerContainer(
                    name,
                    definition.path("image").asText(),
                    ServerContainer.wordsOf(definition.path("entrypoint")),
                    ServerContainer.wordsOf(definition.path("command")));
            boolean canRun = definition.has("image") || definition.has("build");
            if (canRun && (container.isServer() || container.resemblesServer())) {
                services.add(new Service(container, definition));
            } else if (UnknownText.asVariable(container.image()).isPresent()) {
                context.addNote(Messages.format(
                        "Skipped service `%s`: its image is `%s`, which is not set.",
                        name, UnknownText.display(container.image())));
            }
        });
        var servers = new ArrayList<DeployedServer>();
        for (Service service : selectByProfile(services)) {
            long replicas = countReplicas(service);
            context.countServers(replicas, project.file());
            for (int i = 1; i <= replicas; i++) {
                servers.add(toServer(service, replicas == 1 ? service.name() : service.name() + "-" + i));
            }
        }
        return servers;
    }

    /** Without {@code COMPOSE_PROFILES}, the files do not tell which profiles are in use, unless there is no choice. */
    private List<Service> selectByProfile(List<Service> services) {
        String variable = project.variable(PROFILES_VARIABLE);
        if (variable == null
                && services.stream().map(Service::profiles).distinct().count() == 1) {
            return services;
        }
        List<String> active = List.of(Objects.toString(variable, "").split(" *, *", -1));
        var selected = new ArrayList<Service>();
        for (Service service : services) {
            List<String> profiles = service.profiles();
            String reason = Messages.format("service `%s` runs only with the profile ", service.name())
                    + Messages.quoteAll(profiles);
            if (profiles.isEmpty() || active.contains("*") || profiles.stream().anyMatch(active::contains)) {
                selected.add(service);
            } else if (variable == null) {
                context.addUnverified(
                        project.file(),
                        reason + ", and was left out",
                        "Set `" + PROFILES_VARIABLE + "` to the profiles in use, even if empty, and import again.");
            } else {
                context.addNote("Skipped: " + reason + ".");
            }
        }
        return selected;
    }

    private long countReplicas(Service service) {
        JsonNode deploy = service.definition().path("deploy");
        String count = deploy.path("replicas")
                .asText(service.definition().path("scale").asText("1"));
        if (!count.matches("\\d+") || deploy.path("mode").asText().equals("global")) {
            context.addUnverified(
                    project.file(),
                    Messages.format(
                            "the number of replicas of service `%s` is unknown, so one was imported", service.name()),
                    "Add the other servers to the topology.");
            return 1;
        }
        long replicas = ReplicaCount.parse(count);
        if (replicas == 0) {
            context.addNote(Messages.format("Skipped service `%s`: it has no replicas.", service.name()));
        }
        return replicas;
    }

    private DeployedServer toServer(Service service, String name) throws ConfException {
        ServerContainer container = service.container();
        String file = project.file();
        var start = new StartCommand(context, file, "service " + Messages.quote(service.name()));
        if (service.definition().has("build")) {
            container.reportOwnImage(start);
        }
        return container.toServer(
                new DeployedServer.Identity(
                        file,
                        name,
                        DeployedServer.Platform.HOST_OR_CONTAINER,
                        container.version(context),
                        name.equals(service.name()) ? findHostNames(service) : List.of()),
                start,
                readEnvironment(service.definition()),
                new ComposeMounts(project, service.definition(), context),
                service.definition().path("working_dir").asText());
    }

    /** A container in the network of its host, or of another container, has no name of its own. */
    private static List<String> findHostNames(Service service) {
        JsonNode definition = service.definition();
        var names = new ArrayList<>(List.of(
                service.name(),
                definition.path("container_name").asText(),
                definition.path("hostname").asText()));
        for (JsonNode network : definition.path("networks")) {
            network.path("aliases").forEach(alias -> names.add(alias.asText()));
            names.add(network.path("ipv4_address").asText());
        }
        return names.stream()
                .filter(name -> name.matches("[\\w.-]+") && !definition.has("network_mode"))
                .toList();
    }

    private ServerEnvironment readEnvironment(JsonNode service) throws ConfException {
        var environment = new ServerEnvironment();
        String hostname = service.path("hostname").asText(UnknownText.of(ServerEnvironment.HOSTNAME));
        setVariable(environment, ServerEnvironment.HOSTNAME, hostname);
        for (JsonNode envFile : service.path("env_file")) {
            String path = envFile.path("path").asText();
            ServerFiles.Content content = ServerFiles.readLocal(path, context);
            if (content == null) {
                environment.addUnknownSource();
                context.addNote(Messages.format(
                        "Warning: the `env_file` `%s` was not found, so the variables that it may set are unknown.",
                        UnknownText.display(path)));
            } else if (envFile.path("format").asText().equals("raw")) {
                environment.setAll(EnvFile.readRaw(context.countExpansion(content.text(), path)));
            } else {
                UnaryOperator<@Nullable String> outer = name -> {
                    String value = project.variable(name);
                    return value == null ? environment.get(name) : value;
                };
                environment.setAll(
                        EnvFile.readCompose(path, context.countExpansion(content.text(), path), outer, context));
            }
        }
        service.path("environment").forEachEntry((name, value) -> {
            String text = value.isNull() ? project.variable(name) : value.asText();
            setVariable(environment, name, text == null ? UnknownText.of(name) : text);
        });
        return environment;
    }

    /** Docker Swarm fills in templates such as {@code {{.Task.Slot}}}. */
    private static void setVariable(ServerEnvironment environment, String name, String value) {
        environment.set(name, value.matches("(?s).*\\{\\{ *\\..*") ? UnknownText.of(name) : value);
    }
}
