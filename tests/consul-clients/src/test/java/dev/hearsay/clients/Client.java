package dev.hearsay.clients;

import java.io.IOException;
import java.util.Set;

/** A real client that follows the service {@code web}. */
interface Client {
    String name();

    /** The process that it runs in. */
    Program program();

    /** The healthy instances that it knows, each as {@code ID@HOST:PORT/VERSION}. */
    Set<String> sees() throws IOException;
}
