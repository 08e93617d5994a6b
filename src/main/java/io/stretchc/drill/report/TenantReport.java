package io.stretchc.drill.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * What the applications of tenants experienced in a drill.
 *
 * @param managedTenants the tenants for which stretchc had credentials
 */
public record TenantReport(
        @JsonProperty("tenants") int tenants,
        @JsonProperty("tenants_with_credentials") int managedTenants,
        @JsonProperty("streams") int streams,
        @JsonProperty("consumers") int consumers,
        @JsonProperty("seed") long seed,
        @JsonProperty("steps") List<Step> steps) {
    /**
     * The state after one step of the drill.
     *
     * @param site the site that was lost or restored; empty for {@link Event#CREATED}
     * @param writable how many streams accept writes
     * @param messages empty if no plan was applied in this step, as are the positions
     * @param spread empty unless a site was restored
     */
    public record Step(
            @JsonProperty("event") Event event,
            @JsonProperty("site") String site,
            @JsonProperty("writable") int writable,
            @JsonProperty("unavailable") List<Unavailable> unavailable,
            @JsonProperty("messages") Optional<Losses> messages,
            @JsonProperty("positions") Optional<Losses> positions,
            @JsonProperty("spread") Optional<Spread> spread) {
        /** Creates a step in which no plan was applied. */
        public Step(Event event, String site, int writable, List<Unavailable> unavailable) {
            this(event, site, writable, unavailable, Optional.empty(), Optional.empty(), Optional.empty());
        }

        public String title() {
            return event.template.replace("%s", site);
        }
    }

    /** What happened in a step. */
    public enum Event {
        @JsonProperty("created")
        CREATED("Streams created"),
        @JsonProperty("lost")
        LOST("Site %s lost"),
        @JsonProperty("failed_over")
        FAILED_OVER("Failed over from %s"),
        @JsonProperty("restored")
        RESTORED("Site %s restored"),
        /** {@code plan} refused the second failover. */
        @JsonProperty("refused")
        REFUSED("Failover from %s refused");

        private final String template;

        Event(String template) {
            this.template = template;
        }
    }

    /** The streams that accept no writes for one cause, as {@code TENANT/STREAM}. */
    public record Unavailable(
            @JsonProperty("cause") UnavailabilityCause cause,
            @JsonProperty("streams") List<String> streams) {}

    /**
     * The audit of the acknowledged messages, or of the positions of durable consumers, that no earlier step has lost.
     *
     * @param lost how many are gone
     * @param unnamed how many of those the plan did not name
     * @param unreadable how many could not be read, although a replica that should have them is running
     */
    public record Losses(
            @JsonProperty("acknowledged") int acknowledged,
            @JsonProperty("lost") int lost,
            @JsonProperty("not_named") int unnamed,
            @JsonProperty("unreadable") int unreadable) {}

    /**
     * How many streams had replicas in several sites before the loss, and how many of those have that again.
     *
     * @param leftToOwners how many of the others the plan has left to their owners
     */
    public record Spread(
            @JsonProperty("before") int before,
            @JsonProperty("again") int again,
            @JsonProperty("left_to_owners") int leftToOwners) {}
}
