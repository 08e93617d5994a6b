package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects the ordinary topology of one site, for the commands and plans that work on one cluster.
 *
 * @param roles decide whether the site declares origins or mirrors; null to declare no streams
 * @param omittedStreams the declared streams to leave out, as {@code ACCOUNT/STREAM}
 * @param deniesWrites whether clients may not publish to the streams. A former primary starts like this
 */
public record SiteView(
        @JsonProperty("site") SiteName site,

        @JsonProperty("roles") @Stored(optional = true) @Nullable
        SiteRoles roles,

        @JsonProperty("omitted_streams") @Stored(optional = true)
        List<String> omittedStreams,

        @JsonProperty("denies_writes") @Stored(optional = true)
        boolean deniesWrites) {

    /** A subject that is denied along with those of the streams, so that a configuration shows the denial. */
    public static final String DENIAL_MARKER = "_stretchc.writes-denied";

    /** Returns the view without streams, which is right in either role. */
    public static SiteView ofServers(SiteName site) {
        return new SiteView(site, null, List.of(), /* deniesWrites= */ false);
    }

    /** Returns the view without streams in which clients may not publish to them. */
    public static SiteView denyingWrites(SiteName site) {
        return new SiteView(site, null, List.of(), /* deniesWrites= */ true);
    }

    /** Returns the view with all streams that the site has in its role. */
    public static SiteView of(SiteName site, SiteRoles roles) {
        return new SiteView(site, roles, List.of(), /* deniesWrites= */ false);
    }

    public SiteView omitting(List<String> streams) {
        return new SiteView(site, roles, streams, deniesWrites);
    }
}
