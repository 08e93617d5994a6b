package io.stretchc.render.plan;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.platform.text.Grouping;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.plan.ServerOutcomes.ServerOutcome;
import io.stretchc.render.plan.ServerOutcomes.State;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Lays out one diagram for each site of an HTML plan, with the servers in two columns. The template draws them. Sizes
 * are in pixels, chosen for the width of a phone.
 */
public final class SiteDiagrams {
    private static final int COLUMNS = 2;
    private static final int COLUMN_WIDTH = 162;
    private static final int ROW_HEIGHT = 38;
    private static final int HEADER_HEIGHT = 28;
    private static final int LEFT_MARGIN = 10;
    private static final int BOTTOM_MARGIN = 8;
    private static final int MAX_SERVERS = 12;
    private static final int MAX_SITE_NAME_LENGTH = 40;
    private static final int MAX_SERVER_NAME_LENGTH = 22;

    private SiteDiagrams() {}

    /**
     * The diagram of one site.
     *
     * @param description the content of the diagram as text, for screen readers
     */
    public record SiteBox(
            @JsonProperty("name") String name,
            @JsonProperty("height") int height,
            @JsonProperty("servers") List<ServerBox> servers,
            @JsonProperty("omitted_servers") int omittedServers,
            @JsonProperty("description") String description) {}

    record ServerBox(
            @JsonProperty("x") int x,
            @JsonProperty("y") int y,
            @JsonProperty("full_name") String fullName,
            @JsonProperty("name") String name,
            @JsonProperty("note") String note,
            @JsonProperty("state") State state,
            @JsonProperty("crossed") boolean crossed) {}

    public static List<SiteBox> layOut(List<ServerOutcome> servers) {
        return Grouping.byKey(servers, ServerOutcome::siteLabel).stream()
                .map(SiteDiagrams::layOutSite)
                .toList();
    }

    /** Of a large site, only the servers that the plan changes are drawn. */
    private static SiteBox layOutSite(List<ServerOutcome> servers) {
        List<ServerOutcome> drawn = servers.size() <= MAX_SERVERS
                ? servers
                : servers.stream()
                        .filter(s -> s.before() != s.after())
                        .limit(MAX_SERVERS)
                        .toList();
        int rows = (drawn.size() + COLUMNS - 1) / COLUMNS;
        String description = servers.stream()
                .map(server -> Messages.escapeControls(server.name().text()) + " " + describe(server))
                .collect(Collectors.joining("; "));
        return new SiteBox(
                Messages.truncate(servers.get(0).siteLabel(), MAX_SITE_NAME_LENGTH),
                HEADER_HEIGHT + rows * ROW_HEIGHT + BOTTOM_MARGIN,
                IntStream.range(0, drawn.size())
                        .mapToObj(i -> layOutServer(drawn.get(i), i))
                        .toList(),
                servers.size() - drawn.size(),
                description);
    }

    private static ServerBox layOutServer(ServerOutcome server, int index) {
        String name = server.name().text();
        boolean isCrossedOut = server.after() != State.RUNNING && server.after() != State.STARTED;
        return new ServerBox(
                LEFT_MARGIN + index % COLUMNS * COLUMN_WIDTH,
                HEADER_HEIGHT + index / COLUMNS * ROW_HEIGHT,
                Messages.escapeControls(name),
                Messages.truncate(name, MAX_SERVER_NAME_LENGTH),
                describe(server),
                server.after(),
                isCrossedOut);
    }

    /** Returns the text below the name of a server: its role if it is a standby, and what the plan does to it. */
    private static String describe(ServerOutcome server) {
        String role = server.role() == null || server.role() == Role.SERVER
                ? ""
                : server.role().title() + ", ";
        boolean wasUnreachable = server.before() == State.UNREACHABLE;
        String formerState = wasUnreachable ? "down, " : "";
        String outcome = switch (server.after()) {
            case RUNNING -> server.replicas() == 0 ? "up" : "up, " + Messages.formatCount(server.replicas(), "replica");
            case UNREACHABLE -> "unreachable";
            case MUST_NOT_RUN -> "must be down";
            case STARTED -> wasUnreachable ? "rejoins" : "new";
            case REMOVED -> formerState + "removed";
            case STOPPED -> server.before() == null ? "temporary" : formerState + "stopped";
        };
        return role + outcome;
    }
}
