package io.stretchc.real;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** A server on loopback that lists, creates and updates comments, as GitHub and GitLab do. */
final class CommentApi implements AutoCloseable {
    /** The token of a GitHub workflow, which belongs to a bot and may not ask for its user. */
    static final String WORKFLOW_TOKEN = "workflow-token";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int USER_ID = 5;

    private final List<ObjectNode> comments = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    /** The description of the pull request. */
    volatile String description = "";

    CommentApi() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    List<String> comments() {
        return comments.stream().map(comment -> comment.path("body").asText()).toList();
    }

    private void handle(HttpExchange request) throws IOException {
        String path = request.getRequestURI().getPath();
        boolean isBot =
                ("Bearer " + WORKFLOW_TOKEN).equals(request.getRequestHeaders().getFirst("Authorization"));
        JsonNode body = JSON.readTree(request.getRequestBody()).path("body");
        if (path.equals("/user")) {
            respond(request, isBot ? 403 : 200, Map.of("id", USER_ID));
        } else if (path.matches(".*/(pulls|merge_requests)/\\d+")) {
            respond(request, 200, Map.of(path.contains("/pulls/") ? "body" : "description", description));
        } else if (request.getRequestMethod().equals("GET")) {
            boolean isSecondPage =
                    String.valueOf(request.getRequestURI().getQuery()).contains("&page=2");
            respond(request, 200, isSecondPage ? List.of() : comments);
        } else if (request.getRequestMethod().equals("POST")) {
            ObjectNode comment = JSON.createObjectNode().put("id", comments.size());
            comment.putObject("user").put("type", isBot ? "Bot" : "User").put("id", isBot ? 1 : USER_ID);
            comment.putObject("author").put("id", USER_ID);
            comments.add(comment.set("body", body));
            respond(request, 201, comment);
        } else {
            int id = Integer.parseInt(path.substring(path.lastIndexOf('/') + 1));
            respond(request, 200, comments.get(id).set("body", body));
        }
    }

    private static void respond(HttpExchange request, int status, Object content) throws IOException {
        byte[] bytes = JSON.writeValueAsBytes(content);
        request.getResponseHeaders().add("Content-Type", "application/json");
        request.sendResponseHeaders(status, bytes.length);
        request.getResponseBody().write(bytes);
        request.close();
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
