package io.stretchc.bench;

import io.stretchc.cluster.codec.SnapshotCodec;
import io.stretchc.cluster.observe.ManyStreams;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.observe.Snapshots;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;

/**
 * Observes a scripted cluster of six servers, then writes and reads the snapshot. The argument is the number of R3
 * streams, each of which has a durable consumer.
 */
public final class ManyObserved {
    private ManyObserved() {}

    public static void main(String[] args) throws QueryFault, IOException {
        int streams = Integer.parseInt(args[0]);
        ClusterSnapshot snapshot = Snapshots.of(new ManyStreams(streams));
        var codec = new SnapshotCodec();
        var file = new ByteArrayOutputStream();
        codec.write(snapshot, file);
        byte[] bytes = file.toByteArray();
        var read = codec.read(new ByteArrayInputStream(bytes), bytes.length);
        if (!(read instanceof SnapshotCodec.Reading.Good good)
                || good.snapshot().streams().size() != streams) {
            throw new IllegalStateException("not all streams came back");
        }
    }
}
