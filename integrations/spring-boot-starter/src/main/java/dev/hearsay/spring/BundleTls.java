package dev.hearsay.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.TlsConfig;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/** Takes a member's certificates from an SSL bundle. The node keeps asking for it, and so follows Boot's reloads. */
final class BundleTls {
    private BundleTls() {}

    /** Returns the TLS that the properties describe; null if they ask for none. */
    static @Nullable TlsConfig of(HearsayProperties.Tls properties, @Nullable SslBundles bundles) {
        String name = properties.bundle();
        String template = properties.name();
        String denyFile = properties.denyFile();
        if (name == null
                && template == null
                && denyFile == null
                && properties.peers().isEmpty()) {
            return null;
        }
        if (name == null || name.isBlank() || bundles == null) {
            throw new InvalidPropertyException(
                    "hearsay.tls.bundle", "name a bundle under spring.ssl.bundle, or remove all of hearsay.tls");
        }
        if (properties.peers().isEmpty()) {
            throw new InvalidPropertyException(
                    "hearsay.tls.peers", "name the certificates that may join, as in *.orders.shop.svc");
        }
        TlsConfig base = TlsConfig.from(
                "the SSL bundle '" + name + "'",
                () -> key(bundles.getBundle(name)),
                () -> requireNonNull(bundles.getBundle(name).getStores().getTrustStore(), "it has no truststore"));
        TlsConfig limited = InvalidPropertyException.naming(
                "hearsay.tls.peers", () -> base.withPeers(properties.peers().toArray(new String[0])));
        TlsConfig bound = template == null
                ? limited
                : InvalidPropertyException.naming("hearsay.tls.name", () -> limited.withMemberName(template));
        return denyFile == null ? bound : bound.withDenyFile(Path.of(denyFile));
    }

    private static KeyStore.PrivateKeyEntry key(SslBundle bundle) throws GeneralSecurityException {
        if (bundle.getOptions().isSpecified()) {
            throw new GeneralSecurityException("members always use TLS 1.3: remove its options");
        }
        KeyStore store = requireNonNull(bundle.getStores().getKeyStore(), "it has no keystore");
        String wanted = bundle.getKey().getAlias();
        List<String> aliases = new ArrayList<>();
        for (String alias : wanted == null ? Collections.list(store.aliases()) : List.of(wanted)) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                aliases.add(alias);
            }
        }
        if (aliases.size() != 1) {
            throw new GeneralSecurityException("it has " + aliases.size() + " private keys: name one with key.alias");
        }
        String password = bundle.getKey().getPassword() != null
                ? bundle.getKey().getPassword()
                : bundle.getStores().getKeyStorePassword();
        return (KeyStore.PrivateKeyEntry) store.getEntry(
                aliases.get(0),
                new KeyStore.PasswordProtection(password == null ? new char[0] : password.toCharArray()));
    }
}
