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
final class TlsSettings {
    private static final char[] NO_PASSWORD = new char[0];

    private TlsSettings() {}

    static SSLContext context(TlsFiles files) throws CredentialsException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys(files), trust(files), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new CredentialsException("TLS cannot be set up with these files.");
        }
    }

    private static TrustManager[] trust(TlsFiles files)
            throws GeneralSecurityException, IOException, CredentialsException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        KeyStore store = null;
        if (files.ca() != null) {
            store = empty();
            int i = 0;
            for (Certificate c : read("certificate authority", files.ca(), Pem::certificates)) {
                store.setCertificateEntry("ca" + i++, c);
            }
        }
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyManager[] keys(TlsFiles files)
            throws GeneralSecurityException, IOException, CredentialsException {
        if (files.cert() == null && files.key() == null) {
            return new KeyManager[0];
        }
        if (files.cert() == null || files.key() == null) {
            throw new CredentialsException("A TLS certificate and its key go together; one of them is missing.");
        }
        List<Certificate> chain = read("certificate", files.cert(), Pem::certificates);
        PrivateKey key = read("private key", files.key(), Pem::key);
        KeyStore store = empty();
        store.setKeyEntry("key", key, NO_PASSWORD, chain.toArray(Certificate[]::new));
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, NO_PASSWORD);
        return factory.getKeyManagers();
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private interface Content<T> {
        T read(String text) throws GeneralSecurityException;
    }

    private static <T> T read(String what, String path, Content<T> content) throws CredentialsException {
        String text = TextFile.read(what, path);
        try {
            return content.read(text);
        } catch (Pem.InvalidPemException e) {
            throw TextFile.unreadable(what, path, String.valueOf(e.getMessage()));
        } catch (GeneralSecurityException e) {
            throw TextFile.unreadable(what, path, "it holds no " + what + " that can be read");
        }
    }
}
