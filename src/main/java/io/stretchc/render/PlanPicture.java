package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.all;
import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.render.PlanScene.Figure;
import io.stretchc.render.PlanScene.Mark;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Places the boxes of a site, in pixels for the width of a telephone; the template draws them. */
final class PlanPicture {
    private static final int ROW = 38;
    private static final int HEAD = 28;
    private static final int MOST = 12;
    private static final int LONGEST = 22;

    private PlanPicture() {}

    /** The sites as values of the template. Of a large site, the servers are drawn that the plan changes. */
    static List<?> of(List<Figure> figures) {
        return all(FindingGroup.groups(figures.stream(), Figure::place), PlanPicture::site);
    }

    private static Map<String, @Nullable Object> site(List<Figure> all) {
        List<Figure> drawn = all.size() <= MOST
                ? all
                : all.stream().filter(f -> f.before() != f.after()).limit(MOST).toList();
        return fields(
                "name", Messages.shortened(all.get(0).place(), 40),
                "height", HEAD + (drawn.size() + 1) / 2 * ROW + 8,
                "servers",
                        IntStream.range(0, drawn.size())
                                .mapToObj(i -> server(drawn.get(i), 10 + i % 2 * 162, HEAD + i / 2 * ROW))
                                .toList(),
                "more", all.size() - drawn.size(),
                "words",
                        all.stream()
                                .map(f -> Messages.shown(f.name().text()) + " " + note(f))
                                .collect(Collectors.joining("; ")));
    }

    private static Map<String, @Nullable Object> server(Figure f, int x, int y) {
        return fields(
                "x", x,
                "y", y,
                "full", Messages.shown(f.name().text()),
                "name", Messages.shortened(f.name().text(), LONGEST),
                "note", note(f),
                "kind", JsonResult.word(f.after()),
                "crossed", f.after() != Mark.ALIVE && f.after() != Mark.STARTED);
    }

    /** The text below the name: what it is, and what becomes of it. */
    private static String note(Figure f) {
        String role =
                f.role() == null || f.role() == Role.SERVER ? "" : f.role().title() + ", ";
        String before = f.before() == Mark.SILENT ? "no answer, " : "";
        return role
                + switch (f.after()) {
                    case ALIVE -> f.copies() == 0 ? "runs" : "runs, has " + Messages.count(f.copies(), "copy");
                    case SILENT -> "no answer";
                    case ABSENT -> "must not answer";
                    case STARTED -> f.before() == Mark.SILENT ? "comes back" : "new";
                    case REMOVED -> before + "is removed";
                    case STOPPED -> f.before() == null ? "runs for a while" : before + "is stopped";
                };
    }
}
