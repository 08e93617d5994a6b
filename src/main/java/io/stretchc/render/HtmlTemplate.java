package io.stretchc.render;

import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.template.Template;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The template of a self-contained HTML page. The page refers to no other resource and runs no script, and its content
 * security policy allows only its own style sheet, by hash. Every variable is escaped, and none is evaluated as a
 * template.
 */
public final class HtmlTemplate {
    private final Template page;
    private final String style;

    /**
     * Parses a template.
     *
     * @param page the Jinja template; it must print the variable {@code style} in its only style element, and {@code
     *     policy} in its head
     * @param style the style sheet
     */
    public HtmlTemplate(String page, String style) {
        this.page = Template.html(page);
        this.style = "\n" + style;
    }

    /** Renders the page with the given variables, and with {@code style} and {@code policy}. */
    public String render(Map<String, ?> variables) {
        String styleHash = Base64.getEncoder().encodeToString(Sha256.bytes(style));
        var allVariables = new LinkedHashMap<String, @Nullable Object>(variables);
        allVariables.put("style", style);
        allVariables.put(
                "policy",
                "default-src 'none'; style-src 'sha256-" + styleHash + "'; base-uri 'none'; form-action 'none'");
        return page.render(allVariables);
    }
}
