package io.stretchc.nats;

import io.stretchc.language.diag.FailureReason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;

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
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        var all = new ArrayList<Certificate>();
        for (PemObject block : parseBlocks(text)) {
            if (block.getType().endsWith("CERTIFICATE")) {
                all.add(factory.generateCertificate(new ByteArrayInputStream(block.getContent())));
            }
        }
        if (all.isEmpty()) {
            throw new InvalidPemException(Defect.NO_CERTIFICATE);
        }
        return all;
    }

    /** Parses the private key of a file, which may also contain certificates and curve parameters. */
    static PrivateKey parsePrivateKey(String text) throws GeneralSecurityException {
        PemObject block = parseBlocks(text).stream()
                .filter(b -> b.getType().endsWith("PRIVATE KEY"))
                .findFirst()
                .orElseThrow(() -> new InvalidPemException(Defect.NO_PRIVATE_KEY));
        if (block.getType().startsWith("ENCRYPTED") || !block.getHeaders().isEmpty()) {
            throw new InvalidPemException(Defect.ENCRYPTED_KEY);
        }
        try {
            PrivateKeyInfo key = toPkcs8(block.getType(), block.getContent());
            ASN1ObjectIdentifier type = key.getPrivateKeyAlgorithm().getAlgorithm();
            boolean isEllipticCurve =
                    type.equals(X9ObjectIdentifiers.id_ecPublicKey); // Java finds the other algorithms by their OID
            return KeyFactory.getInstance(isEllipticCurve ? "EC" : type.getId())
                    .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new InvalidPemException(Defect.UNREADABLE_KEY, e);
        }
    }

    /** Converts a key to PKCS#8, the only format that Java reads. */
    private static PrivateKeyInfo toPkcs8(String type, byte[] key) throws IOException {
        return switch (type) {
            case "RSA PRIVATE KEY" ->
                new PrivateKeyInfo(new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE), key);
            case "EC PRIVATE KEY" ->
                new PrivateKeyInfo(
                        new AlgorithmIdentifier(
                                X9ObjectIdentifiers.id_ecPublicKey,
                                ECPrivateKey.getInstance(key).getParametersObject()),
                        key);
            default -> PrivateKeyInfo.getInstance(key);
        };
    }

    private static List<PemObject> parseBlocks(String text) throws GeneralSecurityException {
        var blocks = new ArrayList<PemObject>();
        try (var reader = new PemReader(new StringReader(text))) {
            for (PemObject b = reader.readPemObject(); b != null; b = reader.readPemObject()) {
                blocks.add(b);
            }
            return blocks;
        } catch (IOException | RuntimeException e) {
            throw new InvalidPemException(Defect.TRUNCATED, e);
        }
    }
}
