package io.stretchc.application.session;

import io.stretchc.compiler.compile.Templates;
import io.stretchc.language.schema.TopologySchema;
import io.stretchc.platform.template.PackagedText;
import io.stretchc.release.ReloadTable;
import io.stretchc.render.HtmlTemplate;

/** The text files that are packaged with the program. */
public final class Resources {
    private Resources() {}

    public static TopologySchema topologySchema() {
        return TopologySchema.of(PackagedText.read("language/topology-keys.json"));
    }

    /** Returns the schema for editors, which also accepts a topology that takes values from a base. */
    public static String schemaText() {
        return PackagedText.read("schema/topology.schema.json");
    }

    public static Templates templates() {
        return Templates.packaged();
    }

    /** The table of which settings a server can reload without a restart. */
    public static ReloadTable reloads() {
        return ReloadTable.parse(PackagedText.read("release/changes.txt"));
    }

    /** The template of a page, with the style sheet of all pages. */
    public static HtmlTemplate page(String name) {
        return new HtmlTemplate(PackagedText.read("render/" + name + ".html.j2"), PackagedText.read("render/page.css"));
    }

    /** The documentation page of a diagnostic code or an invariant. */
    public static String explained(String code) {
        return PackagedText.read("codes/" + code + ".md");
    }
}
