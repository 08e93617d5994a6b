package io.stretchc.recovery.mirroring.opening;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.SequenceSet;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.Sites;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.StreamHistory;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Completes the renaming of objects after a failover. A client describes the object under its new name, which is mirrored,
 * and purges the former one, which is not. Both names then share the chunks, so deleting one would destroy the other.
 */
public record RenamedObjects(Sites sites, StageContext context) {
    /** Returns a warning for each store in which that has failed. It takes a request for each object. */
    public List<String> removeFormerNames() throws QueryFault {
        return sites.history().queryEach(listStores(), this::tryRemove).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns whether a store has a former name, or cannot be read. It takes a request for each object. */
    public boolean mayHaveFormerNames() throws QueryFault {
        List<StreamId> existing = listStores().stream()
                .filter(store -> context.state().find(context.site(), store).isPresent())
                .toList();
        return sites.history().queryEach(existing, this::mayHaveFormerName).contains(true);
    }

    private boolean mayHaveFormerName(StreamId store) {
        try {
            return !sites.history().listFormerObjectNames(context.site(), store).isEmpty();
        } catch (QueryFault e) {
            return true;
        }
    }

    private List<StreamId> listStores() {
        return context.declaredStreams().stream()
                .filter(declared -> declared.isMirrored() && declared.name().isObjectStore())
                .map(StreamId::of)
                .toList();
    }

    private Optional<String> tryRemove(StreamId store) {
        try {
            remove(store);
            return Optional.empty();
        } catch (QueryFault e) {
            return Optional.of(Messages.format("""
                    An object in `%s` that was renamed since the last checkpoint may have both names, and deleting one would \
                    destroy the other: %s. Purge the subject of the former name.""", store, Messages.toOneLine(e.getMessage())));
        }
    }

    private void remove(StreamId store) throws QueryFault {
        StreamHistory history = sites.history();
        SequenceSet former = history.listFormerObjectNames(context.site(), store);
        if (former.isEmpty()) {
            return;
        }
        sites.removeMessages(
                context.site(),
                store,
                former,
                history.readSequences(context.site(), store).stored());
        SequenceSet left = history.readSequences(context.site(), store).stored().intersect(former);
        if (!left.isEmpty()) {
            throw QueryFault.lost(Messages.format("the store has not removed message %s", left.first()));
        }
    }
}
