package io.stretchc.render.plan;

import io.stretchc.platform.text.Messages;
import io.stretchc.render.Screen;
import io.stretchc.render.TextTable;
import java.util.List;

/** Lays out the changes of a plan as lines that begin with {@code +}, {@code ~} or {@code -}. */
public final class TextPlanChanges {
    private TextPlanChanges() {}

    /** Renders one line for each detail. The first line of a change has its symbol and its subject. */
    public static String render(List<PlanChange> changes, Screen screen, String indent) {
        TextTable table = screen.newTable();
        for (PlanChange change : changes) {
            String symbol =
                    screen.highlight(change.kind().colour(), change.kind().symbol());
            String label = symbol + " " + Messages.escapeControls(change.subject());
            for (String detail : change.details()) {
                table.addRow(label, Messages.escapeControls(detail));
                label = "";
            }
        }
        return table.render(indent);
    }
}
