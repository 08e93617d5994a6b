package io.stretchc.render;

import static io.stretchc.platform.json.JsonResult.fields;

import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.template.Template;
import java.util.Base64;
import java.util.Map;

/**
 * A page in one file: it refers to nothing outside, runs no script, and its policy allows only its own style sheet, by its hash. Every value is escaped, and none is interpreted as a template.
 */
public final class HtmlTemplate {
    private final Template page;
    private final String style;

    /**
     * Creates a page from its texts.
     *
     * @param page the template; it puts {@code style} into its only style element, and {@code policy} into its head
     * @param style the style sheet
     */
    public HtmlTemplate(String page, String style) {
        this.page = Template.html(page);
        this.style = "\n" + style;
    }

    public String render(Map<String, ?> values) {
        String hash = Base64.getEncoder().encodeToString(Sha256.bytes(style));
        String policy = "default-src 'none'; style-src 'sha256-" + hash + "'; base-uri 'none'; form-action 'none'";
        return page.render(fields("", values, "style", style, "policy", policy));
    }
}
