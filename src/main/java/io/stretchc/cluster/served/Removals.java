package io.stretchc.cluster.served;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What clients have asked servers to remove. It tells their work from a loss: a purged stream looks exactly like one
 * whose files are gone.
 *
 * @param deleted the streams and consumers that they have deleted or reset
 * @param reduced the streams that they have purged, deleted messages from, or given other limits
 * @param purgedAccounts the accounts all of whose streams were deleted
 * @param deletions for each stream, its purges and deletions of messages in their order
 */
public record Removals(
        Coverage coverage,
        Set<AssetId> deleted,
        Set<AssetId> reduced,
        Set<String> purgedAccounts,
        Map<AssetId, List<ClientDeletion>> deletions) {
    public static final Removals UNKNOWN = new Removals(Coverage.PARTIAL, Set.of(), Set.of(), Set.of(), Map.of());

    /** Whether a request may have gone unseen since the first reading of the server. */
    public enum Coverage {
        COMPLETE,
        /** They were watched on the server itself, for lack of another one, and so not just after its restart. */
        UNTIL_RESTART,
        PARTIAL
    }

    public Removals with(Coverage other) {
        return new Removals(other, deleted, reduced, purgedAccounts, deletions);
    }

    boolean wasDeleted(AssetId asset) {
        return deleted.contains(asset)
                || deleted.contains(asset.itsStream())
                || purgedAccounts.contains(asset.account());
    }
}
