package dev.hearsay.wire;

/** The source of nonces: random in production, fixed in tests. A nonce must never repeat under one key. */
interface Nonces {
    /** Fills the array with a nonce never used before. */
    void next(byte[] nonce);
}
