/** Consul's real clients against real agents. A client that is not installed is skipped. */
package dev.hearsay.clients;
