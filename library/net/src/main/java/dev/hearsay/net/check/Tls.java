package dev.hearsay.net.check;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hearsay.node.text.HostPort;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.NetUtil;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.StandardConstants;

/** The client's side of TLS. It trusts what the JVM trusts, and presents no certificate. */
final class Tls {
    private Tls() {}

    /** An empty server name stands for the endpoint's host. */
    static SslHandler handler(HostPort endpoint, String serverName, boolean skipVerify, String protocol)
            throws GeneralSecurityException {
        String name = (serverName.isEmpty() ? endpoint.host() : serverName).replaceFirst("\\.$", "");
        // A shared context would resume sessions, and so overlook a certificate that has expired.
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, skipVerify ? InsecureTrustManagerFactory.INSTANCE.getTrustManagers() : null, null);
        SSLEngine engine = context.createSSLEngine(name, endpoint.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm(skipVerify ? null : "HTTPS");
        parameters.setApplicationProtocols(new String[] {protocol});
        if (NetUtil.createByteArrayFromIpAddressString(name) == null) {
            // By itself the JDK sends only names with a dot, and its SNIHostName refuses underscores.
            parameters.setServerNames(
                    List.of(new SNIServerName(StandardConstants.SNI_HOST_NAME, name.getBytes(US_ASCII)) {}));
        }
        engine.setSSLParameters(parameters);
        SslHandler handler = new SslHandler(engine);
        // The check has its own timeout.
        handler.setHandshakeTimeoutMillis(0);
        return handler;
    }
}
