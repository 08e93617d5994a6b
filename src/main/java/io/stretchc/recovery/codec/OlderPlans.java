package io.stretchc.recovery.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.codec.FormatException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ServerFact;

/**
 * Migrates plans of earlier formats. A migrated plan keeps the id of its file, because approvals and journals are bound
 * to that id, and it keeps the steps that were approved.
 */
final class OlderPlans {
    private OlderPlans() {}

    /** Changes the tree of a plan, in place, to the current format. */
    static void migrate(int format, ObjectNode plan) throws FormatException {
        if (format == 1) {
            clearTopologyHash(plan);
            requireSavedMetaLog(plan);
        }
    }

    /** The hash of format 1 covered the text of Java records, which no other version of stretchc can reproduce. */
    private static void clearTopologyHash(ObjectNode plan) throws FormatException {
        if (!(plan.get("topology") instanceof ObjectNode topology)) {
            throw new FormatException("`topology` is missing, or is not a mapping");
        }
        topology.put("hash", "");
    }

    /**
     * Adds the precondition {@code meta_saved} to the first step that starts a meta group member on an empty store.
     * Some versions of nats-server need it, and plans of format 1 lack it.
     */
    private static void requireSavedMetaLog(ObjectNode plan) throws FormatException {
        boolean needed = ServerVersion.parse(plan.path("version").asText())
                .filter(ServerFact.EMPTY_VOTES_NEED_ALL_MEMBERS::isTrueFor)
                .isPresent();
        if (!needed) {
            return;
        }
        ArrayNode survivors = JsonNodeFactory.instance.arrayNode();
        for (JsonNode step : requireList(plan, "steps")) {
            for (JsonNode condition : requireList(step, "after")) {
                if (survivors.isEmpty() && condition.path("kind").asText().equals("answering")) {
                    survivors = requireList(condition, "servers");
                }
            }
            if (startsEmptyMember(step.path("action"))) {
                requireList(step, "before")
                        .addObject()
                        .put("kind", "meta_saved")
                        .set("servers", survivors);
                return;
            }
        }
    }

    private static boolean startsEmptyMember(JsonNode action) {
        String role = action.path("role").asText();
        return (role.equals("server") || role.equals("stand_in"))
                && action.path("blank").booleanValue();
    }

    private static ArrayNode requireList(JsonNode parent, String key) throws FormatException {
        if (parent.get(key) instanceof ArrayNode list) {
            return list;
        }
        throw new FormatException("`" + key + "` is missing, or is not a list");
    }
}
