package dev.hearsay.spring;

import dev.hearsay.spring.join.FirstJoin;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;

/**
 * Keeps Boot's readiness at {@code REFUSING_TRAFFIC} until the member is ready. It replaces Boot's bean, because
 * answering Boot's event with another would leave a moment in which a probe succeeds.
 */
final class MemberAvailability extends ApplicationAvailabilityBean {
    private final ApplicationContext context;
    private final AtomicBoolean withheld = new AtomicBoolean();

    MemberAvailability(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<?> event) {
        if (event.getState() != ReadinessState.ACCEPTING_TRAFFIC) {
            super.onApplicationEvent(event);
            return;
        }
        var ready = context.getBean(FirstJoin.class).readiness();
        boolean first = !ready.isDone() && !withheld.getAndSet(true);
        super.onApplicationEvent(event);
        if (first) {
            var _ = ready.thenRunAsync(this::release);
        }
    }

    private void release() {
        withheld.set(false);
        if (getReadinessState() == ReadinessState.ACCEPTING_TRAFFIC) {
            AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
        }
    }

    @Override
    public <S extends AvailabilityState> @Nullable AvailabilityChangeEvent<S> getLastChangeEvent(Class<S> type) {
        return type == ReadinessState.class && withheld.get()
                ? new AvailabilityChangeEvent<>(this, type.cast(ReadinessState.REFUSING_TRAFFIC))
                : super.getLastChangeEvent(type);
    }
}
