package io.stretchc.platform.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * The PEM blocks in a text.
 *
 * @param blocks the intact ones, in order
 */
public record PemText(List<PemObject> blocks, boolean hasDamagedBlock) {
    public static PemText parse(String text) {
        var reader = new PemReader(new StringReader(text));
        var blocks = new ArrayList<PemObject>();
        boolean hasDamagedBlock = false;
        while (true) {
            try {
                PemObject block = reader.readPemObject();
                if (block == null) {
                    return new PemText(blocks, hasDamagedBlock);
                }
                blocks.add(block);
            } catch (IOException | DecoderException e) {
                hasDamagedBlock = true; // The reader has passed it.
            }
        }
    }

    public static String format(String type, byte[] content) throws IOException {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        }
        return text.toString();
    }

    /** Returns the blocks whose type ends with this text, such as all kinds of {@code PRIVATE KEY}. */
    public List<PemObject> blocksOf(String kind) {
        return blocks.stream().filter(block -> block.getType().endsWith(kind)).toList();
    }

    public static X509Certificate toCertificate(PemObject block) throws CertificateException {
        return (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(block.getContent()));
    }
}
