package io.stretchc.recovery.mirroring.tail;

import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.mirroring.state.SiteState;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which streams of the primary store what others republish. Both have saved such a message, and a replay to the first
 * delivers it to the second too.
 */
public record Republishing(MirroredState state, SiteName primary) {
    /** The tokens of a destination from its first mapping function on. A function can yield several. */
    private static final Pattern MAPPED_TOKENS = Pattern.compile("(^|\\.)(\\$[0-9]|\\{\\{).*");

    /** Returns the tails in an order in which each follows those that republish to its stream, and otherwise as given. */
    public List<SavedTail> sortForReplay(List<SavedTail> tails) {
        var waiting = new ArrayList<>(tails);
        var sorted = new ArrayList<SavedTail>();
        List<SavedTail> senders = findSenders(tails);
        while (!waiting.isEmpty()) {
            SavedTail next = waiting.stream()
                    .filter(tail -> senders.stream().noneMatch(sender -> feeds(sender, tail)))
                    .findFirst()
                    .orElse(waiting.get(0));
            waiting.remove(next);
            senders.remove(next);
            sorted.add(next);
        }
        return sorted;
    }

    /** Returns whether the stream of a tail republishes to that of another, or the reverse. */
    boolean connects(SavedTail tail, List<SavedTail> tails) {
        return tails.stream().anyMatch(other -> feeds(tail, other) || feeds(other, tail));
    }

    /** Returns one of these tails whose replay is unfinished, and would deliver messages to the stream of a tail. */
    public Optional<SavedTail> findUnfinishedSender(SavedTail tail, List<SavedTail> others) {
        return others.stream()
                .filter(other -> other.state() != SavedTail.ReplayState.COMPLETE && feeds(other, tail))
                .findFirst();
    }

    /** Returns the streams of its account that store what a stream republishes, directly or through others. */
    public List<SiteStream> findReceivers(StreamId sender) {
        var reached = new ArrayList<>(List.of(sender));
        var receivers = new ArrayList<SiteStream>();
        for (int i = 0; i < reached.size(); i++) {
            for (SiteStream stream : state.site(primary).orElseThrow().streams().values()) {
                if (feeds(reached.get(i), stream.id())
                        && !reached.contains(stream.id())
                        && stream.holdsApplicationData(primary)) {
                    reached.add(stream.id());
                    receivers.add(stream);
                }
            }
        }
        return receivers;
    }

    /** Returns whether another account than that of a stream has, or may have, a stream that could store its messages. */
    public boolean mayHaveReceiversInOtherAccounts(StreamId sender) {
        SiteState site = state.site(primary).orElseThrow();
        return !site.evidence().isYes()
                || site.streams().values().stream()
                        .anyMatch(stream -> !stream.id().account().equals(sender.account())
                                && stream.holdsApplicationData(primary));
    }

    /** Returns one of these subjects to which a replay to a stream publishes, itself or through any that republishes. */
    public Optional<String> findReached(StreamId sender, Collection<String> subjects) {
        Stream<String> own = state.find(primary, sender).orElseThrow().form().subjects().stream();
        Stream<String> republished = Stream.concat(
                        Stream.of(sender), findReceivers(sender).stream().map(SiteStream::id))
                .flatMap(id -> findDestination(id).stream());
        return Stream.concat(own, republished)
                .flatMap(published -> subjects.stream().filter(subject -> Subjects.overlap(subject, published)))
                .findFirst();
    }

    /** Returns the subjects whose messages a stream republishes, if it republishes any. */
    public String findFilter(StreamId sender) {
        return findSetting(sender, "src").filter(filter -> !filter.isEmpty()).orElse(">");
    }

    private List<SavedTail> findSenders(List<SavedTail> tails) {
        var senders = new ArrayList<>(tails);
        senders.removeIf(tail -> findDestination(tail.stream()).isEmpty());
        return senders;
    }

    private boolean feeds(SavedTail sender, SavedTail receiver) {
        return feeds(sender.stream(), receiver.stream());
    }

    private boolean feeds(StreamId sender, StreamId receiver) {
        if (sender.equals(receiver) || !sender.account().equals(receiver.account())) {
            return false;
        }
        return findDestination(sender)
                .filter(destination -> state.find(primary, receiver).stream()
                        .flatMap(stream -> stream.form().subjects().stream())
                        .anyMatch(subject -> Subjects.overlap(subject, destination)))
                .isPresent();
    }

    /** Returns a pattern that covers all subjects to which a stream republishes. */
    private Optional<String> findDestination(StreamId id) {
        return findSetting(id, "dest")
                .map(destination -> MAPPED_TOKENS.matcher(destination).replaceFirst("$1>"));
    }

    private Optional<String> findSetting(StreamId id, String name) {
        return state.find(primary, id)
                .map(stream -> JsonText.parseOrMissing(stream.config())
                        .path("republish")
                        .path(name)
                        .textValue());
    }
}
