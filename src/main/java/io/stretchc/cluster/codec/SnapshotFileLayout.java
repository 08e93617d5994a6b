package io.stretchc.cluster.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import java.io.IOException;

/** Gives each top-level key, each server and each stream a line of its own, so that snapshot files can be diffed. */
final class SnapshotFileLayout extends MinimalPrettyPrinter {
    private static final int TOP_LEVEL_OBJECT = 1;
    private static final int TOP_LEVEL_LIST = 2;

    @Override
    public void beforeObjectEntries(JsonGenerator out) throws IOException {
        breakLineAt(TOP_LEVEL_OBJECT, out);
    }

    @Override
    public void writeObjectEntrySeparator(JsonGenerator out) throws IOException {
        super.writeObjectEntrySeparator(out);
        breakLineAt(TOP_LEVEL_OBJECT, out);
    }

    @Override
    public void beforeArrayValues(JsonGenerator out) throws IOException {
        breakLineAt(TOP_LEVEL_LIST, out);
    }

    @Override
    public void writeArrayValueSeparator(JsonGenerator out) throws IOException {
        super.writeArrayValueSeparator(out);
        breakLineAt(TOP_LEVEL_LIST, out);
    }

    @Override
    public void writeEndArray(JsonGenerator out, int size) throws IOException {
        if (size > 0) {
            breakLineAt(TOP_LEVEL_LIST, out);
        }
        super.writeEndArray(out, size);
    }

    private static void breakLineAt(int depth, JsonGenerator out) throws IOException {
        if (out.getOutputContext().getNestingDepth() == depth) {
            out.writeRaw('\n');
        }
    }
}
