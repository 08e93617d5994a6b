package io.stretchc.importer;

import static io.stretchc.importer.ServerImport.put;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.compiler.conf.Numbers;
import io.stretchc.language.diag.Secrets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Turns settings without a key of their own into those of {@code extra}, with references instead of secrets.
 *
 * @param templated puts {@code {server}} into a text, where the settings are those of one server
 */
record FreeSettings(SecretNames secrets, UnaryOperator<String> templated) {
    /** Times that nats-server 2.9 and 2.10 take only as a number of seconds. */
    private static final Set<String> SECONDS = Set.of("timeout", "reconnect");

    /**
     * A setting of a block.
     *
     * @param owner whose secret it would be, such as a user
     * @return null where it would hold a secret that no variable can replace
     */
    @Nullable
    Object setting(ConfBlock block, String name, String owner) {
        Object value = block.get(name);
        boolean open = value instanceof String text && Secrets.plainlyPublic(name, text);
        boolean secret = Secrets.namesSecret(name)
                || (value instanceof String text && Secrets.looksSecret(text) && !text.contains("://"));
        if (secret && !open && !(value instanceof ConfBlock) && !(value instanceof List)) {
            return secrets.reference(block, name, owner);
        }
        return value == null
                ? null
                : value(SECONDS.contains(name) ? Numbers.seconds(value) : value, owner, block.place(name));
    }

    private @Nullable Object value(Object value, String owner, @Nullable Place place) {
        if (value instanceof ConfBlock inner) {
            var map = new LinkedHashMap<String, Object>();
            inner.forEach((key, v) -> put(map, key, setting(inner, key, owner)));
            return map;
        }
        if (value instanceof List<?> list) {
            var items = new ArrayList<Object>();
            for (Object item : list) {
                String user = item instanceof ConfBlock block ? block.text("user") : null;
                Object said = value(item, user == null ? owner : user, place);
                if (said != null) {
                    items.add(said);
                }
            }
            return items;
        }
        if (value instanceof String text) {
            if (!Secrets.looksSecret(text)) {
                return templated.apply(text);
            }
            return text.contains("://")
                    ? secrets.reference(text, place, ServerConf.address(text).replaceFirst(":\\d+$", ""), "url")
                    : null;
        }
        return value instanceof Unset variable ? secrets.reference(variable.toString(), place, owner, "") : value;
    }
}
