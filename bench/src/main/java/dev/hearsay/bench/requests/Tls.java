package dev.hearsay.bench.requests;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/** The JDK's TLS 1.3 on loopback, with the cipher and key length of {@link Setup#ENCRYPTED}. */
final class Tls {
    private static final String PASSWORD = "throw-away";

    private final SSLContext context = SSLContext.getInstance("TLSv1.3");

    /** Shows and trusts the certificate in a file of {@link #makeKey}. */
    Tls(Path key) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(key.toFile(), PASSWORD.toCharArray());
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(store);
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    }

    /** Returns a file with a new key and its certificate, which is deleted when this process ends. */
    static Path makeKey() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory("hearsay-bench");
        Path key = folder.resolve("key.p12");
        folder.toFile().deleteOnExit();
        key.toFile().deleteOnExit();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-dname", "CN=bench", "-validity", "1"));
        command.addAll(List.of("-keystore", key.toString(), "-storepass", PASSWORD));
        Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
        List<String> said = keytool.inputReader().lines().toList();
        if (keytool.waitFor() != 0) {
            throw new IOException("keytool failed: " + said);
        }
        return key;
    }

    ServerSocket listen() throws IOException {
        return context.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
    }

    Socket connect(int port) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSSLParameters(new SSLParameters(new String[] {"TLS_AES_256_GCM_SHA384"}, new String[] {"TLSv1.3"}));
        return socket;
    }
}
