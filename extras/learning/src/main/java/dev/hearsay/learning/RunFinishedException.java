package dev.hearsay.learning;

import dev.hearsay.api.HearsayFailure;

/** A model was posted under the name of a run that has finished, or that this member is finishing. Nothing has changed. */
public final class RunFinishedException extends IllegalStateException implements HearsayFailure {
    private static final long serialVersionUID = 1;

    RunFinishedException(String model, String member, Stage stage) {
        super("member '" + Tensor.printable(member) + (stage == Stage.WAITING ? "' is finishing '" : "' has finished '")
                + model + "'. Give a new run a new name, or withdraw the model on every member");
    }

    /** Returns false. */
    @Override
    public boolean mayHaveTakenEffect() {
        return false;
    }

    /** Returns false. */
    @Override
    public boolean retryMayHelp() {
        return false;
    }
}
