package io.stretchc.nats;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Builds an {@link SSLContext} from PEM files. */
final class SslContexts {
    private static final char[] NO_PASSWORD = new char[0];

    private SslContexts() {}

    static SSLContext create(TlsFiles files) throws CredentialsException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keyManagers(files), trustManagers(files), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new CredentialsException("cannot set up TLS with the given certificate files");
        }
    }

    private static TrustManager[] trustManagers(TlsFiles files)
            throws GeneralSecurityException, IOException, CredentialsException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore store = null;
        if (files.ca() != null) {
            store = emptyKeyStore();
            int i = 0;
            for (Certificate certificate : read("CA certificate", files.ca(), Pem::parseCertificates)) {
                store.setCertificateEntry("ca" + i++, certificate);
            }
        }
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyManager[] keyManagers(TlsFiles files)
            throws GeneralSecurityException, IOException, CredentialsException {
        if (files.cert() == null && files.key() == null) {
            return new KeyManager[0];
        }
        if (files.cert() == null || files.key() == null) {
            throw new CredentialsException(
                    "a client certificate and its key must be given together (--tlscert and --tlskey)");
        }
        List<Certificate> chain = read("certificate", files.cert(), Pem::parseCertificates);
        PrivateKey key = read("private key", files.key(), Pem::parsePrivateKey);
        KeyStore store = emptyKeyStore();
        store.setKeyEntry("key", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static KeyStore emptyKeyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private interface Parser<T> {
        T read(String text) throws GeneralSecurityException;
    }

    private static <T> T read(String fileKind, String path, Parser<T> parser) throws CredentialsException {
        String text = CredentialFile.read(fileKind, path);
        try {
            return parser.read(text);
        } catch (Pem.InvalidPemException e) {
            throw CredentialFile.invalidPem(fileKind, path, e.defect());
        } catch (GeneralSecurityException e) {
            throw CredentialFile.unreadable(fileKind, path, "it contains no valid " + fileKind);
        }
    }
}
