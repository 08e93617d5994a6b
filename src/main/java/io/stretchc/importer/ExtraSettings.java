package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfNumbers;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Secrets;
import io.stretchc.release.SettingKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts settings that have no topology key into entries of {@code extra}, and replaces secrets by references.
 *
 * @param stringMapper applied to each string that is not a secret
 */
record ExtraSettings(SecretRegistry secrets, ServerVersion version, UnaryOperator<String> stringMapper) {
    /** Creates a converter for settings that all servers share. */
    static ExtraSettings shared(SecretRegistry secrets, ServerVersion version) {
        return new ExtraSettings(secrets, version, text -> text);
    }

    /** Creates a converter for the settings of one server, which replaces its name by a placeholder. */
    static ExtraSettings forServer(SecretRegistry secrets, ServerVersion version, ServerConf server) {
        return new ExtraSettings(secrets, version, server::insertPlaceholder);
    }

    /**
     * Converts one setting of a block.
     *
     * @param blockKey where the block stands in a configuration
     * @param owner to whom a secret in it belongs, such as a user
     * @return null if the setting is absent, or holds a secret that no variable can replace
     */
    @Nullable
    Object convert(ConfBlock block, SettingKey blockKey, String name, String owner) {
        Object value = block.get(name);
        if (value != null && isSecretScalar(name, value)) {
            return secrets.registerVariable(block, name, owner);
        }
        return value == null ? null : convertValue(value, blockKey.child(name), owner, block.location(name));
    }

    /** URLs with credentials do not count here, because {@link #convertString} names them after their host. */
    private static boolean isSecretScalar(String name, @Nullable Object value) {
        if (value instanceof String text) {
            boolean looksSecret = Secrets.looksLikeSecret(text) && !isUrl(text);
            return (Secrets.isSecretKey(name) || looksSecret) && !Secrets.isPublicValue(name, text);
        }
        return Secrets.isSecretKey(name) && !(value instanceof ConfBlock) && !(value instanceof List);
    }

    private @Nullable Object convertValue(Object value, SettingKey key, String owner, @Nullable Location location) {
        if (value instanceof ConfBlock block) {
            var map = new YamlMap();
            block.keySet().forEach(name -> map.putIfNotNull(name, convert(block, key, name, owner)));
            return map;
        }
        if (value instanceof List<?> list) {
            return convertList(list, key, owner, location);
        }
        if (value instanceof String text) {
            return key.isDuration() && !Secrets.looksLikeSecret(text)
                    ? ConfNumbers.toAcceptedForm(text, key, version)
                    : convertString(text, location);
        }
        if (value instanceof UnresolvedVariable variable) {
            return secrets.registerVariable(variable, location, owner, "");
        }
        return value;
    }

    List<Object> convertList(List<?> list, SettingKey key, String owner, @Nullable Location location) {
        // A variable that holds the whole list cannot stand for one item.
        Location ofItems = location == null
                ? null
                : new Location(location.file(), location.line(), null, /* fromEnvironment= */ false);
        var items = new ArrayList<Object>();
        for (Object item : list) {
            String user = item instanceof ConfBlock block ? block.text("user") : null;
            Object converted = convertValue(item, key.item().orElse(key), user == null ? owner : user, ofItems);
            if (converted != null) {
                items.add(converted);
            }
        }
        return items;
    }

    private @Nullable Object convertString(String text, @Nullable Location location) {
        if (!Secrets.looksLikeSecret(text)) {
            return stringMapper.apply(text);
        }
        if (!isUrl(text)) {
            return null;
        }
        String host = ServerConf.addressOf(text).replaceFirst(":\\d+$", "");
        return secrets.registerVariable(text, location, host, "url");
    }

    private static boolean isUrl(String text) {
        return text.contains("://");
    }
}
