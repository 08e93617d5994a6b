package io.stretchc.lab.ledger;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a ledger says, added up entry by entry. The entries themselves are not kept, so that a ledger of millions of lines
 * can be read. One that contradicts itself is a fault.
 */
public final class LedgerIndex {
    private final Header header;
    private final Tally tally = new Tally(null);
    private final SortedMap<String, Integer> writers = new TreeMap<>();
    final List<Track> tracks = new ArrayList<>();
    private final SortedMap<String, Long> floors = new TreeMap<>();
    /** Ack floors that went back while the load ran, including those that recovered later. */
    final List<FloorBack> dips = new ArrayList<>();

    private final List<LedgerEntry.Moved> moves = new ArrayList<>();
    private long last;
    private boolean ended;
    private boolean torn;

    /** Creates an empty index. */
    public LedgerIndex(Header header) throws LedgerException {
        this.header = header;
        List<String> streams =
                header.streams().stream().map(Header.Stream::name).toList();
        if (streams.stream().distinct().count() < streams.size()) {
            throw new LedgerException("a stream is named twice");
        }
        for (Header.Writer writer : header.writers()) {
            if (!streams.contains(writer.stream())) {
                throw new LedgerException("writer " + writer.id() + " has the unknown stream " + writer.stream());
            }
            if (writers.put(writer.id(), tracks.size()) != null) {
                throw new LedgerException("the writer " + writer.id() + " is named twice");
            }
            tracks.add(new Track(writer.id(), streams.indexOf(writer.stream())));
        }
        tally.begin(header);
    }

    /** Adds an entry. */
    public void add(LedgerEntry entry) throws LedgerException {
        last = Math.max(last, entry.at());
        if (entry instanceof LedgerEntry.Sent sent) {
            int writer = writer(sent.writer());
            if (writer < 0) {
                throw new LedgerException("there is no writer " + sent.writer() + " in the header");
            }
            Track track = tracks.get(writer);
            if (sent instanceof LedgerEntry.Ack ack && !stream(track).equals(ack.stream())) {
                throw new LedgerException("writer " + ack.writer() + " does not send to the stream " + ack.stream());
            }
            track.add(sent);
        } else if (entry instanceof LedgerEntry.Taken taken) {
            if (header.streams().stream().noneMatch(s -> s.name().equals(taken.stream()))) {
                throw new LedgerException("there is no stream " + taken.stream() + " in the header");
            }
            int writer = writer(taken.writer());
            if (writer >= 0 && stream(tracks.get(writer)).equals(taken.stream())) {
                tracks.get(writer).take(taken);
            }
        } else if (entry instanceof LedgerEntry.Floor floor) {
            add(floor);
        } else if (entry instanceof LedgerEntry.Moved moved) {
            moves.add(moved);
        } else {
            ended = true;
        }
        tally.add(entry);
    }

    private String stream(Track track) {
        return header.streams().get(track.stream).name();
    }

    private void add(LedgerEntry.Floor floor) {
        long highest = floor(floor.stream(), floor.consumer());
        if (floor.sequence() < highest) {
            dips.add(new FloorBack(floor.stream(), floor.consumer(), highest, floor.sequence(), floor.at()));
        }
        floors.merge(floor.stream() + " " + floor.consumer(), floor.sequence(), Math::max);
    }

    /** Records that the last line was cut off. */
    public void tear() {
        torn = true;
    }

    public Header header() {
        return header;
    }

    /** The time of the last entry. */
    long last() {
        return last;
    }

    /** Returns whether the run ended normally. */
    public boolean ended() {
        return ended;
    }

    /** Returns whether the last line was cut off. */
    public boolean torn() {
        return torn;
    }

    /** Where the writers of each site were connected, in order. */
    public List<LedgerEntry.Moved> moves() {
        return Collections.unmodifiableList(moves);
    }

    /** The counts, by stream. */
    public SortedMap<String, Counted> counted() {
        return tally.counted();
    }

    /** The highest ack floor seen of a consumer; -1 if none was seen. */
    long floor(String stream, String consumer) {
        return floors.getOrDefault(stream + " " + consumer, -1L);
    }

    /** The index of a writer; -1 if it is unknown. */
    int writer(String id) {
        return writers.getOrDefault(id, -1);
    }

    /** The longest time without an ack of a stream between the first attempt and the last. */
    Silence silence(int stream) {
        List<Track> here =
                tracks.stream().filter(t -> t.stream == stream && t.size() > 0).toList();
        long from = here.stream().mapToLong(t -> t.message(1).sentAt).min().orElse(0);
        long[] acks = here.stream()
                .flatMap(Track::messages)
                .filter(Track.Message::acked)
                .mapToLong(m -> m.ackedAt)
                .sorted()
                .toArray();
        var longest = new Silence(from, 0);
        for (long ack : acks) {
            longest = longest.orLonger(from, ack);
            from = Math.max(from, ack);
        }
        return longest.orLonger(from, here.stream().mapToLong(t -> t.last).max().orElse(0));
    }
}
