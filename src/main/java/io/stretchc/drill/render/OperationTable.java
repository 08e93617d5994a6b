package io.stretchc.drill.render;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.stretchc.drill.report.MirroredOperation;
import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Formats the operations on mirrored clusters, for the terminal and for {@code drill.html.j2}. */
final class OperationTable {
    private static final String UNKNOWN = "unknown";

    private OperationTable() {}

    /** The figures of one operation. */
    record Row(
            @JsonProperty("operation") String operation,
            @JsonProperty("rto") String rto,
            @JsonProperty("rpo") String rpo,
            @JsonProperty("missing") String missing,
            @JsonProperty("saved") String saved,
            @JsonProperty("redelivered") String redelivered) {}

    static Row row(MirroredOperation operation) {
        String title = Messages.escapeControls(operation.period().title());
        String rto = (operation.rto().ended() ? "" : "over ")
                + Messages.formatSeconds(operation.rto().nanos());
        MirroredOperation.Effects effects = operation.effects();
        if (effects == null) {
            return new Row(title, rto, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
        }
        return new Row(
                title,
                rto,
                Messages.formatSeconds(effects.rpo()),
                Messages.formatNumber(effects.missing()),
                Messages.formatNumber(effects.saved()),
                Messages.formatNumber(effects.redelivered()));
    }

    static String text(List<MirroredOperation> operations, Screen screen) {
        TextTable table = screen.newTable().addRow("OPERATION", "RTO", "RPO", "MISSING", "SAVED", "REDELIVERED");
        operations.stream()
                .map(OperationTable::row)
                .forEach(row -> table.addRow(
                        row.operation(), row.rto(), row.rpo(), row.missing(), row.saved(), row.redelivered()));
        return table.render("");
    }

    /** Returns the longest RTO, for a table of drills; empty without operations. */
    static Optional<String> longestRto(List<MirroredOperation> operations) {
        return operations.stream()
                .max(Comparator.comparingLong(operation -> operation.rto().nanos()))
                .map(operation -> row(operation).rto());
    }
}
