/**
 * The lab's engine: what a page in a browser runs, translated to the module {@code engine.js}. {@link dev.hearsay.lab.Lab} has the functions
 * that the module exports.
 *
 * <p>Everything here also runs on a JVM, where the tests hold both against each other: the same settings, seed and actions give the same records and the
 * same trace hash.
 *
 * <p>TeaVM's {@code long} is a BigInt, so hot paths use {@code int} and {@code double}. Its WebAssembly target needs
 * browser GC and a runtime file, and full optimization doubles the size for little speed. JSON has its own reader here
 * because JVM libraries use reflection.
 */
@NullMarked
package dev.hearsay.lab;

import org.jspecify.annotations.NullMarked;
