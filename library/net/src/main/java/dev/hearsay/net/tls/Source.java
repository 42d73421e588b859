package dev.hearsay.net.tls;

import java.security.cert.CertificateException;
import java.util.Objects;
import java.util.concurrent.Callable;

/**
 * Something that is read again and again. Equal values mean that it has not changed.
 *
 * @param name what messages call it: as a rule, a file
 */
public record Source<T>(String name, Callable<T> reader) {
    /** Returns the current value, or throws with the name and the cause. */
    T read() throws CertificateException {
        try {
            return reader.call();
        } catch (Exception e) {
            throw refusal(e);
        }
    }

    CertificateException refusal(Exception cause) {
        return new CertificateException(name + ": " + Objects.requireNonNullElse(cause.getMessage(), cause), cause);
    }
}
