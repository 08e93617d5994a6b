package io.stretchc.nats;

import io.stretchc.language.diag.FailureReason;
import io.stretchc.platform.tls.PemText;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.io.pem.PemObject;

/** Parses certificates, and keys in the formats of openssl: PKCS#8, PKCS#1 (RSA) and SEC 1 (EC). */
final class Pem {
    private Pem() {}
    /** What makes a PEM file unusable. */
    enum Defect implements FailureReason {
        /** The file has no certificate block. */
        NO_CERTIFICATE("it contains no certificate"),
        /** The file has no private key block. */
        NO_PRIVATE_KEY("it contains no private key"),
        /** The key needs a passphrase. */
        ENCRYPTED_KEY("the key is encrypted; save it without a passphrase"),
        /** The key block cannot be decoded. */
        UNREADABLE_KEY("the key is truncated or of an unsupported type"),
        /** A block is incomplete. */
        TRUNCATED("it is truncated");

        private final String description;

        Defect(String description) {
            this.description = description;
        }

        String description() {
            return description;
        }
    }

    /** A defect of a PEM file. Unlike the JDK's messages, this one is written for the operator. */
    static final class InvalidPemException extends GeneralSecurityException {
        private final Defect defect;

        InvalidPemException(Defect defect) {
            super(defect.description());
            this.defect = defect;
        }

        InvalidPemException(Defect defect, Throwable cause) {
            super(defect.description(), cause);
            this.defect = defect;
        }

        Defect defect() {
            return defect;
        }
    }

    /** Parses all certificates of a file, in order. */
    static List<Certificate> parseCertificates(String text) throws GeneralSecurityException {
        var all = new ArrayList<Certificate>();
        for (PemObject block : parseIntact(text).blocksOf("CERTIFICATE")) {
            all.add(PemText.toCertificate(block));
        }
        if (all.isEmpty()) {
            throw new InvalidPemException(Defect.NO_CERTIFICATE);
        }
        return all;
    }

    /** Parses the private key of a file. The parser gets only that block, because it rejects types that it does not know. */
    static PrivateKey parsePrivateKey(String text) throws GeneralSecurityException {
        PemObject block = parseIntact(text).blocksOf("PRIVATE KEY").stream()
                .findFirst()
                .orElseThrow(() -> new InvalidPemException(Defect.NO_PRIVATE_KEY));
        if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()) {
            throw new InvalidPemException(Defect.ENCRYPTED_KEY);
        }
        try (var parser = new PEMParser(new StringReader(PemText.format(block.getType(), block.getContent())))) {
            Object key = parser.readObject();
            return new JcaPEMKeyConverter()
                    .getPrivateKey(
                            key instanceof PEMKeyPair pair
                                    ? pair.getPrivateKeyInfo()
                                    : PrivateKeyInfo.getInstance(key));
        } catch (IOException | RuntimeException e) {
            throw new InvalidPemException(Defect.UNREADABLE_KEY, e);
        }
    }

    private static PemText parseIntact(String text) throws InvalidPemException {
        PemText pem = PemText.parse(text);
        if (pem.hasDamagedBlock()) {
            throw new InvalidPemException(Defect.TRUNCATED);
        }
        return pem;
    }
}
