package io.stretchc.nats;

import io.stretchc.language.diag.Messages;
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
record CertificateNames(List<String> hosts, List<String> addresses) {
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9a-fA-F:.]*:[0-9a-fA-F:.]*");
    private static final int HOST = 2;
    private static final int IP = 7;

    static CertificateNames of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return new CertificateNames(named(names, HOST), named(names, IP));
        } catch (CertificateParsingException e) {
            return new CertificateNames(List.of(), List.of());
        }
    }

    private static List<String> named(@Nullable Collection<List<?>> names, int kind) {
        return names == null
                ? List.of()
                : names.stream()
                        .filter(n -> n.get(0).equals(kind))
                        .map(n -> String.valueOf(n.get(1)))
                        .toList();
    }

    /** Returns whether the certificate is valid for a host name or IP address. */
    boolean include(String host) {
        return ADDRESS.matcher(host).matches()
                ? addresses.stream().anyMatch(a -> address(a).equals(address(host)))
                : hosts.stream().anyMatch(h -> matches(h, host));
    }

    /** Matches a host name. A wildcard stands for exactly the first label. */
    private static boolean matches(String pattern, String host) {
        String name = host.toLowerCase(Locale.ROOT).replaceFirst("\\.$", "");
        String known = pattern.toLowerCase(Locale.ROOT);
        return known.startsWith("*.")
                ? name.indexOf('.') > 0 && name.substring(name.indexOf('.')).equals(known.substring(1))
                : name.equals(known);
    }

    private static String address(String text) {
        try {
            return InetAddress.getByName(text).getHostAddress();
        } catch (UnknownHostException e) {
            return text;
        }
    }

    /** Explains that the certificate matches none of the expected names, with a remedy, as the end of a sentence. */
    String refusal(List<String> wanted) {
        String not = "not for " + Messages.all(wanted);
        if (hosts.isEmpty() && addresses.isEmpty()) {
            return "its certificate names no host (it has no `subjectAltName`), " + not
                    + ". Give the server a certificate with its name";
        }
        List<String> names = Stream.concat(hosts.stream(), addresses.stream()).toList();
        return "its certificate is for " + Messages.all(names) + ", " + not
                + ", so another machine may have answered. If the server is the right one, as behind a forwarded port, say"
                + " so with `--tls-name " + Messages.plain(names.get(0)) + "`";
    }
}
