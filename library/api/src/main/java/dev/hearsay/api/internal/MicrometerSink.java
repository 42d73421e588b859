package dev.hearsay.api.internal;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.function.DoubleSupplier;

/** Registers meters with Micrometer. */
public record MicrometerSink(MeterRegistry registry) implements MeterSink {
    @Override
    public Runnable add(Meter meter, DoubleSupplier value) {
        Tags tags = meter.label().isEmpty() ? Tags.empty() : Tags.of(meter.label(), meter.labelValue());
        // Micrometer refers to the object weakly, so the function must hold it.
        var added = meter.type() == Type.GAUGE
                ? Gauge.builder(meter.name(), value, same -> value.getAsDouble())
                        .description(meter.help())
                        .tags(tags)
                        .register(registry)
                : FunctionCounter.builder(meter.name(), value, same -> value.getAsDouble())
                        .description(meter.help())
                        .tags(tags)
                        .register(registry);
        return () -> registry.remove(added);
    }

    @Override
    public long nanoTime() {
        return registry.config().clock().monotonicTime();
    }
}
