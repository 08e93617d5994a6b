package io.stretchc.cli.common;

import io.stretchc.application.drill.DrillScenario;
import io.stretchc.binary.SourceName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.Technique;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses an enum value by its {@code toString()}, ignoring case and accepting {@code _} for {@code -}. Unlike picocli's
 * own converter, it lists the values in an error as the user types them.
 */
public abstract class EnumConverter<T extends Enum<T>> implements ITypeConverter<T> {
    private final List<T> values;

    protected EnumConverter(List<T> values) {
        this.values = values;
    }

    @Override
    public T convert(String argument) {
        for (T value : values) {
            if (value.toString().equalsIgnoreCase(argument.replace('_', '-'))) {
                return value;
            }
        }
        throw new TypeConversionException(Messages.quote(argument) + " is not one of "
                + values.stream().map(T::toString).collect(Collectors.joining(", ")));
    }

    public static final class ForTechnique extends EnumConverter<Technique> {
        ForTechnique() {
            super(List.of(Technique.values()));
        }
    }

    public static final class ForDrillScenario extends EnumConverter<DrillScenario> {
        ForDrillScenario() {
            super(List.of(DrillScenario.values()));
        }
    }

    public static final class ForSourceName extends EnumConverter<SourceName> {
        ForSourceName() {
            super(List.of(SourceName.values()));
        }
    }
}
