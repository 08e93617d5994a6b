package io.stretchc.platform.json;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** The Jackson settings that stored files and JSON results share. */
public final class Mappers {
    private Mappers() {}

    /** Starts a mapper that writes only record components, each under the name that it declares. */
    public static JsonMapper.Builder builder() {
        var module = new SimpleModule("stretchc")
                .addSerializer(Path.class, ToStringSerializer.instance)
                .addSerializer(Instant.class, ToStringSerializer.instance)
                .setSerializerModifier(new WireNameCheck());
        return JsonMapper.builder()
                .visibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                .enable(EnumFeature.WRITE_ENUMS_TO_LOWERCASE)
                .addModule(module);
    }

    /** Rejects a property without a wire name, because renaming it in Java would change the output. */
    private static final class WireNameCheck extends BeanSerializerModifier {
        @Override
        public List<BeanPropertyWriter> changeProperties(
                SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> writers) {
            for (BeanPropertyDefinition property : bean.findProperties()) {
                if (property.couldSerialize() && !property.isExplicitlyNamed() && !isUnwrapped(config, property)) {
                    throw new IllegalStateException(
                            bean.getBeanClass().getName() + "." + property.getName() + " lacks @JsonProperty");
                }
            }
            return writers;
        }

        private static boolean isUnwrapped(SerializationConfig config, BeanPropertyDefinition property) {
            return config.getAnnotationIntrospector().findUnwrappingNameTransformer(property.getAccessor()) != null;
        }
    }
}
