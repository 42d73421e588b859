/** An echo in gRPC, to measure requests beside. */
@NullMarked
package dev.hearsay.grpc;

import org.jspecify.annotations.NullMarked;
