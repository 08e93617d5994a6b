package io.stretchc.recovery.stages;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.steps.StepId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One stage of a {@link StagedPlan}.
 *
 * @param siteView with mirrored clusters, its site, the roles that it works towards, and the streams that it leaves alone
 * @param plan for the kinds that {@linkplain Kind#appliesPlan apply one}, the plan of one cluster. It is null for a site that an
 *     earlier stage starts, and after a replacement; that plan is created later, and may have no irreversible step
 * @param isForecast whether the plan was created for the state that earlier stages are to leave. It then only sets the limits of
 *     the approval, and its steps are planned again when the stage begins
 * @param replacement null unless the stage replaces a stream
 */
public record Stage(
        @JsonProperty("id") @Stored(pattern = "[A-Za-z0-9_.~-]+")
        StepId id,

        @JsonProperty("kind") Kind kind,

        @JsonProperty("view") @Stored(optional = true) @Nullable
        SiteView siteView,

        @JsonProperty("plan") @Stored(optional = true) @Nullable
        Plan plan,

        @JsonProperty("forecast") @Stored(optional = true) boolean isForecast,

        @JsonProperty("replacement") @Stored(optional = true) @Nullable
        StreamReplacement replacement) {

    /** Creates a stage that replaces no stream. */
    public Stage(StepId id, Kind kind, @Nullable SiteView view, @Nullable Plan plan, boolean isForecast) {
        this(id, kind, view, plan, isForecast, /* replacement= */ null);
    }

    /** Creates the stage of one cluster that follows some others. Without a plan, it is planned when it begins. */
    public static Stage after(List<Stage> earlier, @Nullable Plan plan) {
        return new Stage(idAfter(earlier), Kind.CHANGE_CLUSTER, null, plan, plan != null && !earlier.isEmpty());
    }

    /** Creates the stage that replaces a stream after some others. */
    public static Stage replacingAfter(List<Stage> earlier, StreamReplacement replacement) {
        return new Stage(idAfter(earlier), Kind.REPLACE_STREAM, null, null, /* isForecast= */ false, replacement);
    }

    private static StepId idAfter(List<Stage> earlier) {
        return new StepId("stage-" + (earlier.size() + 1));
    }

    /** Creates a stage of mirrored clusters whose plan, if it has one, was created from an observation. */
    public Stage(StepId id, Kind kind, SiteView view, @Nullable Plan plan) {
        this(id, kind, view, plan, /* isForecast= */ false);
    }

    /** What a stage does. */
    public enum Kind {
        @JsonProperty("change_cluster")
        CHANGE_CLUSTER("Move replicas and leaders to their places"),
        @JsonProperty("replace_stream")
        REPLACE_STREAM("Replace a stream"),
        @JsonProperty("change_site")
        CHANGE_SITE("Change the cluster in site %s"),
        @JsonProperty("check_link")
        CHECK_LINK("Check that the mirrors in site %s have lost their origins"),
        @JsonProperty("fence")
        FENCE("Fence the servers in site %s"),
        @JsonProperty("check_stopped")
        CHECK_STOPPED("Check that no server responds in site %s"),
        @JsonProperty("park")
        PARK("Park the streams and pause the consumers in site %s"),
        @JsonProperty("await_mirrors")
        AWAIT_MIRRORS("Wait until the mirrors in site %s have caught up"),
        @JsonProperty("copy_consumers")
        COPY_CONSUMERS("Copy the consumer positions and the deletions to site %s"),
        @JsonProperty("record_roles")
        RECORD_ROLES("Record the roles in site %s"),
        @JsonProperty("promote")
        PROMOTE("Promote the mirrors in site %s"),
        @JsonProperty("register_ids")
        REGISTER_IDS("Register the recent message IDs in site %s for deduplication"),
        @JsonProperty("open")
        OPEN("Open the streams and resume the consumers in site %s"),
        @JsonProperty("move_clients")
        MOVE_CLIENTS("Move the clients to site %s"),
        @JsonProperty("save_unmirrored")
        SAVE_UNMIRRORED("Save the messages that only site %s has"),
        @JsonProperty("demote")
        DEMOTE("Replace the streams in site %s with mirrors"),
        @JsonProperty("create_mirrors")
        CREATE_MIRRORS("Create the missing mirrors in site %s");

        private final String title;

        Kind(String title) {
            this.title = title;
        }

        /** Returns whether such a stage applies the ordinary plan of one cluster. */
        public boolean appliesPlan() {
            return this == CHANGE_CLUSTER || this == CHANGE_SITE || this == FENCE;
        }

        /** Returns the beginning of the ids of such stages. */
        public String idPrefix() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the view of a stage of mirrored clusters. */
    public SiteView view() {
        return Objects.requireNonNull(siteView);
    }

    public SiteName site() {
        return view().site();
    }

    /** Returns the roles of a stage that changes streams. */
    public SiteRoles roles() {
        return Objects.requireNonNull(view().roles());
    }

    Optional<SiteRoles> findRoles() {
        return Optional.ofNullable(siteView).map(SiteView::roles);
    }

    /** Returns the title. The names in it are not escaped. */
    public String title() {
        if (replacement != null) {
            return replacement.title();
        }
        if (siteView == null) {
            return plan == null ? kind.title : plan.title();
        }
        if (kind == Kind.CHANGE_SITE && siteView.deniesWrites()) {
            return "Start the servers in site " + site() + ", with writes denied";
        }
        return kind.title.replace("%s", site().text());
    }

    /** Returns whether no later plan can simply restore the state before this stage. */
    public boolean isIrreversible() {
        return plan == null
                ? kind == Kind.PROMOTE || kind == Kind.DEMOTE || kind == Kind.REPLACE_STREAM
                : plan.needsApprovalById();
    }
}
