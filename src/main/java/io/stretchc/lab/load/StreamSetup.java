package io.stretchc.lab.load;

import io.stretchc.lab.ledger.StreamKind;
import java.util.List;

/**
 * A stream that a load needs.
 *
 * @param subjects the subjects to create it with; ignored if it exists
 * @param tags tags of the servers on which it may be placed; any server if empty
 * @param createIfMissing whether to create it if it is missing
 * @param hasConsumer whether a durable consumer takes part
 */
public record StreamSetup(
        String name,
        StreamKind kind,
        List<String> subjects,
        int replicas,
        List<String> tags,
        boolean createIfMissing,
        boolean hasConsumer) {}
