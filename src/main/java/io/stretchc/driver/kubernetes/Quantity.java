package io.stretchc.driver.kubernetes;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a size in the canonical form in which the Kubernetes API returns it, such as {@code 10Gi} or {@code 5e9}. */
final class Quantity {
    private static final Pattern SIZE = Pattern.compile("(\\d+(?:e\\d+)?)(?:([kKMGTPE])(i)?|(m))?");
    private static final String PREFIXES = "KMGTPE";

    private Quantity() {}

    static Optional<Long> parseBytes(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return Optional.empty();
        }
        var number = new BigDecimal(size.group(1));
        if (size.group(4) != null) {
            return Optional.of(number.movePointLeft(3).longValue());
        }
        int power = size.group(2) == null ? 0 : PREFIXES.indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
        BigDecimal unit =
                BigDecimal.valueOf(size.group(3) == null ? 1000 : 1024).pow(power);
        return Optional.of(number.multiply(unit).longValue());
    }
}
