package io.stretchc.compiler.compile;

import io.stretchc.platform.template.PackagedText;
import io.stretchc.platform.template.Template;
import java.util.function.UnaryOperator;

/**
 * The templates for server configurations, accounts and the starter topology. They print values without escaping.
 *
 * @param texts gives the text of a template by its name, such as {@code server.conf}
 */
public record Templates(UnaryOperator<String> texts) {
    /** Returns the templates that come with the program. */
    public static Templates packaged() {
        return new Templates(name -> PackagedText.read("compiler/compile/" + name + ".j2"));
    }

    Template server() {
        return Template.plain(texts.apply("server.conf"));
    }

    Template accounts() {
        return Template.plain(texts.apply("accounts.conf"));
    }

    Template scaffold() {
        return Template.plain(texts.apply("topology.yaml"));
    }
}
