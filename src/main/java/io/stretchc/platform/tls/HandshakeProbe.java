package io.stretchc.platform.tls;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Learns the certificate of a TLS server from one request and its response, which can be relayed. The handshake never
 * completes, so it needs no trust and no client certificate. An instance is for one exchange.
 */
public final class HandshakeProbe {
    /** A server that wants other key shares than the first request has sends its certificate only in TLS 1.2. */
    public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

    /** Makes the server close the connection once it has responded, instead of waiting for its timeout. */
    private static final byte[] FATAL_ALERT = {21, 3, 3, 0, 2, 2, 40};

    private final SSLEngine engine;
    private List<X509Certificate> presented = List.of();

    /** Creates a probe for a protocol such as {@code TLSv1.3}. */
    public HandshakeProbe(String protocol) throws GeneralSecurityException {
        SSLContext context = SSLContext.getInstance(protocol);
        context.init(null, new TrustManager[] {new Recorder()}, null);
        engine = context.createSSLEngine();
        engine.setUseClientMode(true);
    }

    public byte[] createRequest() throws SSLException {
        ByteBuffer request = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), request);
        request.put(FATAL_ALERT);
        return Arrays.copyOf(request.array(), request.position());
    }

    /** Returns the certificate in the response; empty if the server has sent none. */
    public Optional<CertificateSummary> readResponse(byte[] response) {
        return readChain(response).stream().findFirst().flatMap(CertificateSummary::summarize);
    }

    /** Returns all certificates in the response, that of the server first. */
    public List<X509Certificate> readChain(byte[] response) {
        ByteBuffer input = ByteBuffer.wrap(response);
        int bufferSize = engine.getSession().getPacketBufferSize();
        try {
            boolean canContinue = true;
            while (canContinue && presented.isEmpty()) {
                canContinue = switch (engine.getHandshakeStatus()) {
                    case NEED_TASK -> runTask();
                    case NEED_WRAP -> isOk(engine.wrap(ByteBuffer.allocate(0), ByteBuffer.allocate(bufferSize)));
                    case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> isOk(engine.unwrap(input, ByteBuffer.allocate(bufferSize)));
                    case FINISHED, NOT_HANDSHAKING -> false;
                };
            }
        } catch (SSLException e) {
            // The server has refused the handshake.
        }
        return presented;
    }

    private boolean runTask() {
        engine.getDelegatedTask().run();
        return true;
    }

    private static boolean isOk(SSLEngineResult result) {
        return result.getStatus() == SSLEngineResult.Status.OK;
    }

    /** Trusts nothing. */
    private final class Recorder implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            presented = List.of(chain);
            throw new CertificateException("the handshake need not complete");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("this is a client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
