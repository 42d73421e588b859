package dev.hearsay.seeds;

import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.opentest4j.TestAbortedException;

/** Gives a test its seeds, and begins each failure with the options that repeat it. */
final class SeedExtension
        implements TestTemplateInvocationContextProvider, ParameterResolver, TestExecutionExceptionHandler {
    /** The key of the test's argument: a seed, or {@link RandomSeeds}. */
    private static final String ARGUMENT = "argument";

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        Method test = context.getRequiredTestMethod();
        return test.isAnnotationPresent(Seeded.class) && !test.isAnnotationPresent(ParameterizedTest.class);
    }

    @Override
    public Stream<? extends TestTemplateInvocationContext> provideTestTemplateInvocationContexts(
            ExtensionContext context) {
        Method test = context.getRequiredTestMethod();
        return List.of(test.getParameterTypes()).contains(RandomSeeds.class)
                ? Stream.of(new TestTemplateInvocationContext() {})
                : StreamSupport.stream(RandomSeeds.of(test).spliterator(), false)
                        .map(Run::new);
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == RandomSeeds.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return remember(RandomSeeds.of(context.getRequiredTestMethod()), context);
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (failure instanceof TestAbortedException) {
            throw failure;
        }
        String options = switch (store(context).get(ARGUMENT)) {
            case RandomSeeds seeds -> seeds.options();
            case Long seed -> RandomSeeds.optionFor(seed);
            case null, default -> RandomSeeds.optionFor(RandomSeeds.first());
        };
        // Maven's summary shows only the message and the test's line.
        AssertionError repeatable = new AssertionError("Repeat with " + options + ": " + failure, failure);
        repeatable.setStackTrace(failure.getStackTrace());
        throw repeatable;
    }

    private static Object remember(Object argument, ExtensionContext context) {
        store(context).put(ARGUMENT, argument);
        return argument;
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(SeedExtension.class));
    }

    private record Run(long seed) implements TestTemplateInvocationContext, ParameterResolver {
        @Override
        public String getDisplayName(int invocationIndex) {
            return "seed " + seed;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == long.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return remember(seed, context);
        }
    }
}
