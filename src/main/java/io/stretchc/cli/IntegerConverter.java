package io.stretchc.cli;

import io.stretchc.platform.text.Messages;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an integer, with a clearer message than picocli's "not an int". */
final class IntegerConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String value) {
        try {
            return Integer.valueOf(value);
        } catch (NumberFormatException e) {
            throw new TypeConversionException(Messages.quote(value) + " is not an integer");
        }
    }
}
