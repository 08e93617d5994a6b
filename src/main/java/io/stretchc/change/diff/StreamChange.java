package io.stretchc.change.diff;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.recovery.plan.ConsumerDifference;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.stages.replace.PendingReplacement;
import io.stretchc.recovery.stages.replace.StreamReplacement;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a change of the topology means for a stream.
 *
 * @param leaving the servers that could host it before but not after; with a snapshot, only those that do host it
 * @param move the sites that it leaves and those that can host it afterwards; null if it stays in its sites
 * @param copies the number of replicas to create; without a snapshot, the greatest possible number
 * @param bytes the total size of these replicas; 0 without a snapshot
 * @param observed whether its peers are known from a snapshot
 * @param settings the settings that differ, except for the number of replicas
 * @param consumers the declared consumers that change
 * @param definition what a new stream stores, and where; null for other kinds of change
 * @param inSite null unless the topology has mirrored clusters
 */
public record StreamChange(
        @JsonProperty("account") String account,
        @JsonProperty("name") String name,
        @JsonProperty("change") Kind kind,
        @JsonProperty("replicas") Replicas replicas,
        @JsonProperty("leaving") List<ServerName> leaving,
        @JsonProperty("move") @Nullable Move move,
        @JsonProperty("copies") int copies,
        @JsonProperty("bytes") long bytes,
        @JsonProperty("observed") boolean observed,
        @JsonProperty("settings") List<SettingChange> settings,
        @JsonProperty("consumers") List<ConsumerChange> consumers,
        @JsonProperty("definition") @Nullable Definition definition,

        @JsonProperty("in_site") @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        InSite inSite) {
    /** Creates the change of a stream in a topology with one cluster. */
    public StreamChange(
            String account,
            String name,
            Kind kind,
            Replicas replicas,
            List<ServerName> leaving,
            @Nullable Move move,
            int copies,
            long bytes,
            boolean observed,
            List<SettingChange> settings,
            List<ConsumerChange> consumers,
            @Nullable Definition definition) {
        this(
                account,
                name,
                kind,
                replicas,
                leaving,
                move,
                copies,
                bytes,
                observed,
                settings,
                consumers,
                definition,
                null);
    }

    /** The site of mirrored clusters in which a stream changes, and whether the stream is a mirror there. */
    public record InSite(
            @JsonProperty("site") SiteName site,
            @JsonProperty("mirror") boolean isMirror) {}

    /** Whether a stream is added, removed or changed. */
    public enum Kind {
        @JsonProperty("new")
        NEW,
        /** The stream is no longer declared. It keeps running. */
        @JsonProperty("gone")
        GONE,
        @JsonProperty("changed")
        CHANGED,
        /** A copy with another name, or with settings that no update can give it, takes the place of the stream. */
        @JsonProperty("replaced")
        REPLACED,
        /** The stream is declared absent. */
        @JsonProperty("deleted")
        DELETED
    }

    /** The sites that a stream leaves, and those where it can be afterwards. */
    public record Move(
            @JsonProperty("from") List<SiteName> from,
            @JsonProperty("to") List<SiteName> to) {}

    /** The number of replicas before and after. */
    public record Replicas(
            @JsonProperty("before") int before,
            @JsonProperty("after") int after) {}

    /**
     * What a new stream stores, and where.
     *
     * @param origins the names of the streams that it mirrors or sources
     * @param placementTags the tags that its servers must have; empty for any server
     * @param sites the sites of these servers
     */
    public record Definition(
            @JsonProperty("subjects") List<String> subjects,
            @JsonProperty("origins") List<String> origins,
            @JsonProperty("placement_tags") List<String> placementTags,
            @JsonProperty("sites") List<SiteName> sites) {}

    /** Returns {@code ACCOUNT/STREAM}. */
    public String path() {
        return StreamPath.of(account, name);
    }

    StreamChange withConsumers(List<ConsumerDifference> differences) {
        List<ConsumerChange> changes =
                differences.stream().map(ConsumerChange::of).toList();
        return new StreamChange(
                account,
                name,
                kind,
                replicas,
                leaving,
                move,
                copies,
                bytes,
                observed,
                settings,
                changes,
                definition,
                inSite);
    }

    /** Returns this change as a replacement, if it renames or moves the stream, or has a setting that needs one. */
    StreamChange asReplacementIfNeeded(StreamId former, StreamId declared, ServerVersion version) {
        if (former.equals(declared)
                && settings.stream().noneMatch(change -> PendingReplacement.isNeededFor(change, version))) {
            return this;
        }
        List<SettingChange> all = Lists.concat(StreamReplacement.describeRenaming(former, declared), settings);
        return new StreamChange(
                former.account(),
                former.name(),
                Kind.REPLACED,
                replicas,
                leaving,
                move,
                copies,
                bytes,
                observed,
                all,
                consumers,
                definition,
                inSite);
    }

    StreamChange in(InSite site) {
        return new StreamChange(
                account,
                name,
                kind,
                replicas,
                leaving,
                move,
                copies,
                bytes,
                observed,
                settings,
                consumers,
                definition,
                site);
    }

    boolean hasDifference() {
        return kind != Kind.CHANGED
                || !settings.isEmpty()
                || !consumers.isEmpty()
                || !leaving.isEmpty()
                || replicas.before() != replicas.after();
    }
}
