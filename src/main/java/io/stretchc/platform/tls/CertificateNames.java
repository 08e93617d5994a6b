package io.stretchc.platform.tls;

import io.stretchc.platform.text.Messages;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The subject alternative names of a certificate. The common name is ignored, as by the {@code nats} CLI. */
public record CertificateNames(List<String> hosts, List<String> addresses) {
    private static final Pattern IP_ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
    private static final int SAN_DNS_NAME = 2;
    private static final int SAN_IP_ADDRESS = 7;

    public static CertificateNames of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return new CertificateNames(namesOfType(names, SAN_DNS_NAME), namesOfType(names, SAN_IP_ADDRESS));
        } catch (CertificateParsingException e) {
            return new CertificateNames(List.of(), List.of());
        }
    }

    private static List<String> namesOfType(@Nullable Collection<List<?>> names, int sanType) {
        return names == null
                ? List.of()
                : names.stream()
                        .filter(n -> n.get(0).equals(sanType))
                        .map(n -> String.valueOf(n.get(1)))
                        .toList();
    }

    /** Returns whether the certificate is valid for a host name or IP address. */
    public boolean matchesHost(String host) {
        return IP_ADDRESS.matcher(host).matches()
                ? addresses.stream().anyMatch(a -> normaliseAddress(a).equals(normaliseAddress(host)))
                : hosts.stream().anyMatch(h -> matchesPattern(h, host));
    }

    /** Matches a host name. A wildcard stands for exactly the first label. */
    private static boolean matchesPattern(String pattern, String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        String lowerPattern = pattern.toLowerCase(Locale.ROOT);
        return lowerPattern.startsWith("*.")
                ? name.indexOf('.') > 0 && name.substring(name.indexOf('.')).equals(lowerPattern.substring(1))
                : name.equals(lowerPattern);
    }

    private static String normaliseAddress(String text) {
        try {
            return InetAddress.getByName(text).getHostAddress();
        } catch (UnknownHostException e) {
            return text;
        }
    }

    /** Explains that the certificate matches none of the expected names: a clause, then the remedy as details. */
    public String describeMismatch(List<String> expected) {
        if (hosts.isEmpty() && addresses.isEmpty()) {
            return "the server certificate has no `subjectAltName`\n\nIssue a certificate that is valid for "
                    + Messages.quoteAll(expected) + ".";
        }
        List<String> names = Stream.concat(hosts.stream(), addresses.stream()).toList();
        return "the server certificate is valid for " + Messages.quoteAll(names) + ", not for "
                + Messages.quoteAll(expected)
                + "\n\nYou may have reached another machine. If this is the intended server, for example behind a"
                + " forwarded port, pass `--tls-name " + Messages.sanitize(names.get(0)) + "`.";
    }
}
