package dev.hearsay.api.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;

/** Maps a key to a partition. A text counts as its UTF-8 bytes. The results are the same in every release. */
public enum KeyHash {
    /** 64-bit FNV-1a, followed by the finalizer of SplitMix64. */
    DEFAULT,

    /**
     * Redis Cluster's slot: CRC16 of the key, or of its hash tag, as in <code>{user1}.cart</code>. With
     * {@value #REDIS_SLOTS} partitions, the partition is the slot. With fewer, it is a range of slots.
     */
    REDIS;

    /** How many slots Redis Cluster has. */
    public static final int REDIS_SLOTS = 16_384;

    int partition(String key, int count) {
        return this == REDIS ? partition(key.getBytes(UTF_8), count) : scale(hash(key), count);
    }

    int partition(byte[] key, int count) {
        return this == REDIS ? slot(key) * count / REDIS_SLOTS : scale(hash(key), count);
    }

    private static int scale(long hash, int count) {
        return (int) (((hash >>> 32) * count) >>> 32);
    }

    /** Allocates nothing for ASCII. */
    static long hash(String text) {
        long hash = Fnv.START;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c >= 0x80) {
                return hash(text.getBytes(UTF_8));
            }
            hash = Fnv.octet(hash, c);
        }
        return Prng.mix(hash);
    }

    private static long hash(byte[] bytes) {
        return Prng.mix(Fnv.bytes(Fnv.START, Bytes.adopt(bytes)));
    }

    private static int slot(byte[] key) {
        int open = find(key, '{', 0);
        int close = find(key, '}', open + 1);
        boolean tagged = close < key.length && close > open + 1;
        return (tagged ? crc16(key, open + 1, close) : crc16(key, 0, key.length)) % REDIS_SLOTS;
    }

    private static int find(byte[] key, char wanted, int from) {
        int at = from;
        while (at < key.length && key[at] != wanted) {
            at++;
        }
        return at;
    }

    /** CRC-16/XMODEM, a byte at a time: the shifts are the terms of x^12 + x^5 + 1. */
    private static int crc16(byte[] bytes, int from, int to) {
        int crc = 0;
        for (int i = from; i < to; i++) {
            int x = ((crc >>> 8) ^ bytes[i]) & 0xff;
            x ^= x >>> 4;
            crc = ((crc << 8) ^ (x << 12) ^ (x << 5) ^ x) & 0xffff;
        }
        return crc;
    }
}
