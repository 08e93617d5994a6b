package io.stretchc.codec;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Translates what a {@link StoredField} declares, and the kinds of sealed types, into Jackson's settings. */
final class StoredFieldIntrospector extends JacksonAnnotationIntrospector {
    /** The Jackson view of the fields whose values change without anybody changing the cluster. */
    interface VolatileView {}

    private final KeyPolicy policy;
    private final String kindKey;

    StoredFieldIntrospector(KeyPolicy policy, String kindKey) {
        this.policy = policy;
        this.kindKey = kindKey;
    }

    @Override
    public JsonTypeInfo.@Nullable Value findPolymorphicTypeInfo(MapperConfig<?> config, Annotated annotated) {
        if (!(annotated instanceof AnnotatedClass) || !hasKinds(annotated.getRawType())) {
            return null;
        }
        return JsonTypeInfo.Value.construct(
                JsonTypeInfo.Id.NAME,
                JsonTypeInfo.As.PROPERTY,
                kindKey,
                /* defaultImpl= */ null,
                /* idVisible= */ false,
                /* requireTypeIdForSubtypes= */ true,
                /* writeTypeIdForDefaultImpl= */ null);
    }

    private static boolean hasKinds(Class<?> type) {
        return type.isInterface() ? type.isSealed() : type.isAnnotationPresent(JsonTypeName.class);
    }

    @Override
    public @Nullable List<NamedType> findSubtypes(Annotated annotated) {
        if (!(annotated instanceof AnnotatedClass) || !annotated.getRawType().isSealed()) {
            return null;
        }
        return Arrays.stream(annotated.getRawType().getPermittedSubclasses())
                .filter(type -> !type.isInterface() || type.isSealed()) // An open set of kinds cannot be stored.
                .map(NamedType::new)
                .toList();
    }

    @Override
    public @Nullable NameTransformer findUnwrappingNameTransformer(AnnotatedMember member) {
        return fieldOf(member).filter(StoredField::isInline).isPresent() ? NameTransformer.NOP : null;
    }

    /**
     * Gives an inline record a name that is no key. Jackson would otherwise read the key {@code stream} as the record.
     */
    @Override
    public @Nullable PropertyName findNameForDeserialization(Annotated annotated) {
        return fieldOf(annotated)
                .filter(StoredField::isInline)
                .map(field -> new PropertyName("inline " + field.component().getName()))
                .orElseGet(() -> super.findNameForDeserialization(annotated));
    }

    @Override
    public Boolean hasRequiredMarker(AnnotatedMember member) {
        return fieldOf(member)
                .filter(field -> !field.isInline() && !policy.mayOmit(field))
                .isPresent();
    }

    @Override
    public JsonInclude.Value findPropertyInclusion(Annotated annotated) {
        return fieldOf(annotated)
                .filter(policy::mayOmit)
                .map(field -> field.nullable() ? JsonInclude.Include.NON_NULL : JsonInclude.Include.NON_DEFAULT)
                .map(inclusion -> JsonInclude.Value.empty().withValueInclusion(inclusion))
                .orElseGet(JsonInclude.Value::empty);
    }

    @Override
    public JsonSetter.Value findSetterInfo(Annotated annotated) {
        return fieldOf(annotated)
                .filter(field -> !field.isInline())
                .map(field -> JsonSetter.Value.forValueNulls(nullHandling(field), Nulls.FAIL))
                .orElseGet(JsonSetter.Value::empty);
    }

    private static Nulls nullHandling(StoredField field) {
        if (field.nullable()) {
            return Nulls.SET;
        }
        return field.optional() ? Nulls.AS_EMPTY : Nulls.FAIL;
    }

    @Override
    public Class<?> @Nullable [] findViews(Annotated annotated) {
        boolean isVolatile =
                fieldOf(annotated).filter(StoredField::volatileValue).isPresent();
        return isVolatile ? new Class<?>[] {VolatileView.class} : null;
    }

    @Override
    public @Nullable Object findSerializer(Annotated annotated) {
        return fieldOf(annotated).map(this::codecOf).map(FieldCodec::serializer).orElse(null);
    }

    @Override
    public @Nullable Object findNullSerializer(Annotated annotated) {
        return fieldOf(annotated)
                .filter(policy::hasNullPlaceholder)
                .map(field -> new FieldCodec.NullPlaceholder(field).serializer())
                .orElse(null);
    }

    @Override
    public @Nullable Object findDeserializer(Annotated annotated) {
        return fieldOf(annotated)
                .map(this::codecOf)
                .map(FieldCodec::deserializer)
                .orElse(null);
    }

    /** Returns null for a field that Jackson converts by itself. */
    private @Nullable FieldCodec codecOf(StoredField field) {
        if (field.rawJson()) {
            return new FieldCodec.RawJson();
        }
        if (field.type() == Duration.class) {
            return new FieldCodec.WholeTimeUnits(field.timeUnit());
        }
        if (!field.prefix().isEmpty()) {
            return new FieldCodec.PrefixedText(field.prefix());
        }
        return policy.hasNullPlaceholder(field) ? new FieldCodec.NullPlaceholder(field) : null;
    }

    /** Finds the record component behind an accessor, a field or a parameter of the canonical constructor. */
    private static Optional<StoredField> fieldOf(Annotated annotated) {
        if (!(annotated instanceof AnnotatedMember member) || StoredField.isScalar(member.getDeclaringClass())) {
            return Optional.empty();
        }
        List<StoredField> fields = StoredField.allOf(member.getDeclaringClass());
        if (member instanceof AnnotatedParameter parameter) {
            boolean canonical = parameter.getOwner().getParameterCount() == fields.size();
            return canonical ? Optional.of(fields.get(parameter.getIndex())) : Optional.empty();
        }
        return fields.stream()
                .filter(field -> field.component().getName().equals(member.getName()))
                .findFirst();
    }
}
