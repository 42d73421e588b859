package dev.hearsay.net.check;

import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;

/** The client's side of TLS. It trusts what the JVM trusts, and presents no certificate. */
final class Tls {
    private Tls() {}

    static SslHandler handler(Endpoint endpoint, boolean skipVerify, String protocol) throws GeneralSecurityException {
        // A shared context would resume sessions, and so overlook a certificate that has expired.
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, skipVerify ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers() : null, null);
        SSLEngine engine = context.createSSLEngine(endpoint.host(), endpoint.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(skipVerify ? null : "HTTPS");
        parameters.setApplicationProtocols(new String[] {protocol});
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine);
        // The check has its own timeout.
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }
}
