package dev.hearsay.wire.binary;

/** The only failure of a {@link BinaryReader}. It has no stack trace, because a peer can cause one with each message. */
public final class MalformedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    MalformedException(String message) {
        super(message);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
        return this;
    }
}
