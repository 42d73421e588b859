package org.springframework.samples;

import dev.hearsay.api.message.Request;
import dev.hearsay.spring.HearsayListener;

/** Spring's own samples, such as PetClinic, have this package. */
public class SampleListener {
    @HearsayListener("ask")
    String ask(Request<String> request) {
        return "here";
    }
}
