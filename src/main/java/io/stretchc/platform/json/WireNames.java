package io.stretchc.platform.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.lang.reflect.RecordComponent;

/** Looks up the declared names under which keys, kinds and enum values are stored. */
public final class WireNames {
    private WireNames() {}

    /** Returns the key of a record component, from its {@code @JsonProperty}. */
    public static String of(RecordComponent component) {
        return ofField(component.getDeclaringRecord(), component.getName());
    }

    /** Returns the value of an enum constant, from its {@code @JsonProperty}. */
    public static String of(Enum<?> constant) {
        return ofField(constant.getDeclaringClass(), constant.name());
    }

    /** Returns the kind of a record that implements a sealed type, from its {@code @JsonTypeName}. */
    public static String kindOf(Class<?> record) {
        JsonTypeName name = record.getAnnotation(JsonTypeName.class);
        if (name == null) {
            throw new IllegalStateException(record.getName() + " lacks @JsonTypeName");
        }
        return name.value();
    }

    private static String ofField(Class<?> type, String field) {
        try {
            JsonProperty property = type.getDeclaredField(field).getAnnotation(JsonProperty.class);
            if (property == null) {
                throw new IllegalStateException(type.getName() + "." + field + " lacks @JsonProperty");
            }
            return property.value();
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("record components and enum constants are fields", e);
        }
    }
}
