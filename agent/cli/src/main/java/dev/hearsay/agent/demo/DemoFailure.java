package dev.hearsay.agent.demo;

/** The story did not go as it should. */
final class DemoFailure extends Exception {
    private static final long serialVersionUID = 1L;

    DemoFailure(String message) {
        super(message);
    }
}
