/** An application that has gRPC already. */
package dev.hearsay.examples.grpc;
