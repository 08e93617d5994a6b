package io.stretchc.nats;

import io.nats.client.impl.Headers;
import io.stretchc.cluster.observe.messages.RawHeaders;

/** Headers that are sent as they are. The library's own would reorder them, and reject all but ASCII. */
final class HeaderBlock extends Headers {
    private final byte[] block;

    HeaderBlock(RawHeaders headers) {
        block = headers.toBytes();
    }

    @Override
    public boolean isEmpty() {
        return block.length == 0;
    }

    /** The library would otherwise make a copy, which has none of the headers. */
    @Override
    public boolean isReadOnly() {
        return true;
    }

    @Override
    public int serializedLength() {
        return block.length;
    }

    @Override
    public int serializeToArray(int position, byte[] destination) {
        System.arraycopy(block, 0, destination, position, block.length);
        return block.length;
    }
}
