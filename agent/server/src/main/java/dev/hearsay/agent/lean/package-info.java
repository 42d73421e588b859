/**
 * What lets a short command start without picocli and Jackson's {@code ObjectMapper}, which load slowly: {@code members}
 * took 75 ms of CPU this way, and 199 ms through picocli. It covers only the common case, and everything else uses those two.
 */
@NullMarked
package dev.hearsay.agent.lean;

import org.jspecify.annotations.NullMarked;
