package io.stretchc.compiler.mirroring;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.Stored;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Which site is the primary. Each cluster records this in the metadata of its {@link ControlBucket}s. Where the records
 * differ, the one with the higher epoch is valid, whatever the topology says.
 *
 * @param epoch the number of switchovers and failovers so far
 * @param isStandbyLost whether the other site was declared lost, and has not rejoined since
 */
public record SiteRoles(
        @JsonProperty("primary") SiteName primary,
        @JsonProperty("epoch") @Stored(mayBeEmpty = true) long epoch,

        @JsonProperty("standby_lost") @Stored(optional = true)
        boolean isStandbyLost) {

    /** The metadata key of the epoch. A promoted stream has it too. */
    public static final String EPOCH_KEY = "stretchc.epoch";

    /** Within an epoch, a standby can only go from lost to present. */
    public static final Comparator<SiteRoles> BY_AGE =
            Comparator.comparingLong(SiteRoles::epoch).thenComparing(roles -> !roles.isStandbyLost());

    private static final String PRIMARY_KEY = "stretchc.primary";
    private static final String STANDBY_KEY = "stretchc.standby";
    private static final String LOST = "lost";
    private static final Pattern EPOCH = Pattern.compile("[0-9]{1,18}");

    /** Returns the roles of a first deployment. */
    public static SiteRoles initial(SiteName primary) {
        return new SiteRoles(primary, 0, /* isStandbyLost= */ false);
    }

    /** Reads the roles from the metadata of a stream; empty if it has none. */
    public static Optional<SiteRoles> fromMetadata(Map<String, String> metadata) {
        String primary = metadata.get(PRIMARY_KEY);
        String epoch = metadata.getOrDefault(EPOCH_KEY, "");
        return primary == null || !EPOCH.matcher(epoch).matches()
                ? Optional.empty()
                : Optional.of(new SiteRoles(
                        new SiteName(primary), Long.parseLong(epoch), LOST.equals(metadata.get(STANDBY_KEY))));
    }

    SortedMap<String, String> toMetadata() {
        var metadata = new TreeMap<String, String>();
        metadata.put(PRIMARY_KEY, primary.text());
        metadata.put(EPOCH_KEY, Long.toString(epoch));
        metadata.put(STANDBY_KEY, isStandbyLost ? LOST : "present");
        return metadata;
    }

    public SiteRoles afterSwitchoverTo(SiteName site) {
        return new SiteRoles(site, epoch + 1, /* isStandbyLost= */ false);
    }

    public SiteRoles afterFailoverTo(SiteName site) {
        return new SiteRoles(site, epoch + 1, /* isStandbyLost= */ true);
    }

    public SiteRoles afterRejoin() {
        return new SiteRoles(primary, epoch, /* isStandbyLost= */ false);
    }
}
