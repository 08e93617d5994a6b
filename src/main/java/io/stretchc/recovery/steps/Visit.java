package io.stretchc.recovery.steps;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Calls the method of a visitor that is for the kind of a value: the one that takes this kind. */
public final class Visit {
    private static final ClassValue<Map<Class<?>, MethodHandle>> METHODS = new ClassValue<>() {
        @Override
        protected Map<Class<?>, MethodHandle> computeValue(Class<?> visitor) {
            var methods = new HashMap<Class<?>, MethodHandle>();
            for (Method method : visitor.getMethods()) {
                Class<?>[] takes = method.getParameterTypes();
                if (!Modifier.isStatic(method.getModifiers()) && takes.length == 1 && takes[0].isRecord()) {
                    methods.put(takes[0], handle(method));
                }
            }
            return methods;
        }
    };

    private static final ClassValue<Map<String, MethodHandle>> COMPONENTS = new ClassValue<>() {
        @Override
        protected Map<String, MethodHandle> computeValue(Class<?> kind) {
            var components = new LinkedHashMap<String, MethodHandle>();
            for (RecordComponent component : kind.getRecordComponents()) {
                components.put(component.getName(), handle(component.getAccessor()));
            }
            return components;
        }
    };

    private Visit() {}

    private static MethodHandle handle(Method method) {
        try {
            return MethodHandles.publicLookup()
                    .unreflect(method)
                    .asType(MethodType.genericMethodType(1 + method.getParameterCount()));
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("visitors and records are public", e);
        }
    }

    /**
     * Calls the method.
     *
     * @param type the interface that has a method for each kind
     */
    public static Object accept(Class<?> type, Object value, Object visitor) {
        return call(Objects.requireNonNull(METHODS.get(type).get(value.getClass()), value::toString), visitor, value);
    }

    private static Object call(MethodHandle method, Object visitor, Object value) {
        try {
            return (Object) method.invokeExact(visitor, value);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("visitors throw nothing else", e);
        }
    }

    /** The accessor of a component of records of a kind. */
    static MethodHandle component(Class<?> kind, String name) {
        return Objects.requireNonNull(COMPONENTS.get(kind).get(name), name);
    }

    /** The value of a component. */
    static Object get(MethodHandle component, Object record) {
        try {
            return (Object) component.invokeExact(record);
        } catch (Throwable e) {
            throw new IllegalStateException("accessors of records throw nothing", e);
        }
    }

    /** What a step or a condition says of its stream, with a rank in place of each sequence. */
    static Object likeness(@Nullable StreamId stream, Object record, LongUnaryOperator ranks) {
        var values = new ArrayList<Object>();
        values.add(record.getClass());
        for (MethodHandle component : COMPONENTS.get(record.getClass()).values()) {
            Object value = get(component, record);
            values.add(value instanceof Long sequence ? (Object) ranks.applyAsLong(sequence) : value);
        }
        values.remove(stream);
        return values;
    }
}
