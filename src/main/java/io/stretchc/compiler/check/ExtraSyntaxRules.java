package io.stretchc.compiler.check;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Secrets;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks that {@code extra} settings can be written in nats-server's syntax, and that they hold no secrets. */
record ExtraSyntaxRules(Diagnostics diagnostics) {
    private static final String INCLUDE = "include";
    private static final Pattern VARIABLE_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    /** Blocks whose keys are subjects. */
    private static final Set<String> MAPPINGS = Set.of("mappings", "maps");

    void checkSyntax(Setting value, Path path) {
        if (value instanceof Setting.Sequence many) {
            path.forEachItem(many.items(), this::checkSyntax);
        } else if (value instanceof Setting.Literal literal) {
            checkNumber(literal.value(), path);
        } else if (value instanceof Setting.Variable variable
                && !VARIABLE_NAME.matcher(variable.name()).matches()) {
            diagnostics.add(
                    Code.TP109,
                    path.child("env"),
                    """
                    `%s` is not a valid environment variable name.

                    %s""",
                    variable.name(),
                    variable.name().startsWith("$")
                            ? "Remove the `$` and any braces."
                            : "Use letters, digits and `_`, and do not start with a digit.");
        } else if (value instanceof Setting.Block block) {
            var names = new HashSet<String>();
            block.entries().forEach(entry -> checkEntrySyntax(entry, path.child(entry.name()), names));
        }
    }

    private void checkEntrySyntax(Setting.Entry entry, Path path, Set<String> seenNames) {
        String name = entry.name().toLowerCase(Locale.ROOT);
        if (Setting.Entry.hasUserKeys(name) && entry.value() instanceof Setting.Block mappings) {
            for (Setting.Entry mapping : mappings.entries()) {
                if (mapping.name().indexOf('"') >= 0 || mapping.name().chars().anyMatch(Character::isISOControl)) {
                    diagnostics.add(Code.TP109, path.child(mapping.name()).key(), """
                            nats-server cannot parse the key `%s`.

                            Remove the quote or control character.""", mapping.name());
                }
                if (!MAPPINGS.contains(name)) {
                    checkNoSecret(mapping, path.child(mapping.name()));
                }
                checkSyntax(mapping.value(), path.child(mapping.name()));
            }
            return;
        }
        // TextRules checks the path of an included file.
        boolean includesFile = entry.name().equals(INCLUDE) && entry.value() instanceof Setting.Text;
        if (!entry.hasPlainName() || (name.equals(INCLUDE) && !includesFile)) {
            diagnostics.add(Code.TP109, path.key(), """
                    `%s` is not a valid name for a nats-server setting.

                    Use letters, digits and `_`. `include` takes a file path.""", entry.name());
        } else if (!seenNames.add(name)) {
            diagnostics.add(Code.TP108, path.key(), """
                    The setting `%s` appears twice. Setting names are case-insensitive in nats-server.

                    Remove one of the two.""", entry.name());
        }
        checkNoSecret(entry, path);
        checkSyntax(entry.value(), path);
    }

    /**
     * nats-server reads {@code 1e3} as the size {@code 1e} (exa) followed by a stray 3, and reads integers as 64 bits
     * (2.9 to 2.15).
     */
    private void checkNumber(String text, Path path) {
        boolean exponent = text.matches("-?[0-9.]+[eE].*");
        if (exponent || (text.matches("-?[0-9]+") && new BigInteger(text).bitLength() > 63)) {
            diagnostics.add(Code.TP109, path, """
                    nats-server cannot parse the number `%s`: it supports no exponents and at most 64 bits.

                    Write out all digits, or quote the value if it is a string.""", text);
        }
    }

    private void checkNoSecret(Setting.Entry entry, Path path) {
        boolean isPlainText = entry.value() instanceof Setting.Text text
                ? !Secrets.isPublicValue(entry.name(), text.value())
                : entry.value() instanceof Setting.Literal;
        if (isPlainText && Secrets.isSecretKey(entry.name())) {
            diagnostics.add(Code.AC105, path, """
                    `%s` in `extra` contains a plaintext secret.

                    Use `%s` to read it from an environment variable of the server.""", entry.name(), entry.name() + ": { env: NAME }");
        }
    }
}
