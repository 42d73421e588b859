package dev.hearsay.agent.config;

import dev.hearsay.HearsayException;
import dev.hearsay.TlsConfig;
import dev.hearsay.TransportMode;
import dev.hearsay.agent.access.AccessFile;
import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.net.host.HostName;
import dev.hearsay.net.tls.Credentials;
import dev.hearsay.net.tls.Sources;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Makes TLS, HTTPS and named tokens of an agent's settings. An incomplete set is an error, and never means plain text. */
public record SecuritySettings(AgentSettings settings) {
    /**
     * Reads the TLS files, and describes each invalid entry of the TLS peers. An agent starts despite them.
     *
     * @throws ConfigException if an agent could not start with these files
     */
    public List<String> invalidTlsEntries() throws ConfigException {
        try {
            TlsConfig tls = tls();
            return tls == null
                    ? List.of()
                    : tls.validate(settings.has(Setting.NODE) ? settings.text(Setting.NODE) : HostName.get());
        } catch (IllegalArgumentException | HearsayException | UnknownHostException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    /** Checks the settings against each other, and reads their files. */
    void check(Mistakes mistakes) {
        if (settings.has(Setting.HTTP_ACCESS_FILE)) {
            AccessFile tokens = AccessFile.read(settings.file(Setting.HTTP_ACCESS_FILE));
            tokens.mistakes().forEach(each -> mistakes.add(new ConfigException(each)));
            tokens.warnings().forEach(mistakes::warn);
        }
        try {
            invalidTlsEntries().forEach(mistakes::warn);
            http();
        } catch (IllegalArgumentException | HearsayException | ConfigException e) {
            mistakes.add(new ConfigException(String.valueOf(e.getMessage())));
        }
    }

    public TransportMode transport() {
        if (settings.has(Setting.TRANSPORT)) {
            return TransportMode.valueOf(settings.text(Setting.TRANSPORT).toUpperCase(Locale.ROOT));
        }
        return settings.has(Setting.TLS_CERT) ? TransportMode.TCP : TransportMode.UDP;
    }

    /** Returns whether all traffic between members has TLS. */
    public boolean requiresTls() {
        return settings.has(Setting.TLS_CERT) && transport() == TransportMode.TCP;
    }

    public boolean https() {
        return settings.on(Setting.HTTPS) || settings.has(Setting.HTTPS_CERT);
    }

    /** Returns the TLS between members; null for none. */
    public @Nullable TlsConfig tls() {
        neededBy(
                Setting.TLS_CERT,
                Setting.TLS_KEY,
                Setting.TLS_CA,
                Setting.TLS_PEERS,
                Setting.TLS_NAME,
                Setting.TLS_DENY_FILE);
        neededBy(Setting.TLS_CA, Setting.TLS_CERT);
        neededBy(Setting.TLS_PEERS, Setting.TLS_CERT);
        if (!settings.has(Setting.TLS_CERT)) {
            return null;
        }
        require(transport() != TransportMode.UDP, "-tls-cert needs -transport=tcp or mixed");
        Path certificate = settings.file(Setting.TLS_CERT);
        Path authorities = settings.file(Setting.TLS_CA);
        TlsConfig tls = settings.has(Setting.TLS_KEY)
                ? TlsConfig.pem(certificate, settings.file(Setting.TLS_KEY), authorities, password())
                : TlsConfig.pkcs12(certificate, password(), authorities);
        tls = tls.withPeers(settings.<String>list(Setting.TLS_PEERS).toArray(new String[0]));
        tls = settings.has(Setting.TLS_NAME) ? tls.withMemberName(settings.text(Setting.TLS_NAME)) : tls;
        return settings.has(Setting.TLS_DENY_FILE) ? tls.withDenyFile(settings.file(Setting.TLS_DENY_FILE)) : tls;
    }

    /** Reads the tokens and the certificate of the HTTP interfaces. */
    public HttpSecurity http() {
        neededBy(Setting.HTTPS_CERT, Setting.HTTPS_KEY);
        require(https() || !settings.has(Setting.HTTPS_CLIENT_CA), "-https-client-ca needs -https");
        Credentials credentials = null;
        if (settings.has(Setting.HTTPS_CERT)) {
            credentials = load(Setting.HTTPS_CERT, Setting.HTTPS_KEY, Setting.HTTPS_CLIENT_CA);
        } else {
            neededBy(Setting.TLS_CERT, Setting.TLS_PASSWORD_FILE);
            if (https()) {
                require(settings.has(Setting.TLS_CERT), "-https needs -https-cert or -tls-cert");
                credentials = load(Setting.TLS_CERT, Setting.TLS_KEY, Setting.HTTPS_CLIENT_CA);
            }
        }
        Path accessFile = settings.has(Setting.HTTP_ACCESS_FILE) ? settings.file(Setting.HTTP_ACCESS_FILE) : null;
        return new HttpSecurity(accessFile, credentials, settings.has(Setting.HTTPS_CLIENT_CA));
    }

    private Credentials load(Setting certificate, Setting key, Setting authorities) {
        Path file = settings.file(certificate);
        try {
            return Credentials.ofServer(
                    settings.has(key) ? Sources.pem(file, settings.file(key)) : Sources.pkcs12(file, password()),
                    settings.has(authorities) ? Sources.authorities(settings.file(authorities), password()) : null);
        } catch (CertificateException e) {
            throw new IllegalArgumentException("cannot use " + e.getMessage(), e);
        }
    }

    private String password() {
        if (!settings.has(Setting.TLS_PASSWORD_FILE)) {
            return "";
        }
        Path file = settings.file(Setting.TLS_PASSWORD_FILE);
        try {
            return UnicodeText.decode(Files.readAllBytes(file))
                    .lines()
                    .findFirst()
                    .orElse("");
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot use " + file + ": " + FileErrors.reason(e, "there is no such file"), e);
        }
    }

    private void neededBy(Setting needed, Setting... others) {
        for (Setting other : others) {
            if (settings.has(other) && !settings.has(needed)) {
                throw new IllegalArgumentException(other.flag() + " needs " + needed.flag());
            }
        }
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
