package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.cluster.status.ClusterStatus;
import io.stretchc.cluster.status.ServerStatus;
import io.stretchc.platform.json.JsonResult;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders a status as JSON for other programs. {@code format} increases when readers have to change. */
public final class JsonStatus {
    private JsonStatus() {}

    /** One JSON document with everything but the problems of servers, which the warnings tell. */
    public static String render(ClusterStatus status) {
        return JsonResult.text(
                "", status,
                "state", status.state().title(),
                "servers", status.servers().stream().map(JsonStatus::server).toList(),
                "faults", Optional.empty(),
                "split_brain", Optional.ofNullable(status.splitBrain()));
    }

    /** One JSON document that says why there is no status. */
    public static String nothing(String state, String why) {
        return JsonResult.text("state", state, "headline", why);
    }

    private static Map<String, @Nullable Object> server(ServerStatus s) {
        return fields(
                "",
                s,
                "role",
                s.role() == null ? null : s.role().title(),
                "version",
                s.version() == null ? null : s.version().toString(),
                "seen",
                Optional.empty());
    }
}
