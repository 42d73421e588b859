package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.JobOffers;
import dev.hearsay.api.internal.RealMember;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;

/**
 * Keeps an instance from leaving its jobs to others until its runners have ended. Boot is unready until then, but a runner may
 * wait for a job, and the first run of a {@code fixedRate} task comes that early.
 */
final class JobStart implements ApplicationListener<AvailabilityChangeEvent<ReadinessState>> {
    private final ApplicationContext context;
    private final Cluster.Subscription start;

    /** @param hearsFirst is created earlier, so a healthy instance serves by the time that its start ends here */
    JobStart(RealMember member, ApplicationContext context, ServiceRegistration hearsFirst) {
        this.context = context;
        this.start = begin(member.cluster());
    }

    private static Cluster.Subscription begin(Cluster cluster) {
        try {
            // A mock returns null.
            JobOffers offers = cluster.feature(JobOffers.class);
            return offers == null ? () -> {} : offers.beginStart();
        } catch (UnsupportedOperationException | IllegalStateException noFeatures) {
            return () -> {};
        }
    }

    @Override
    public void onApplicationEvent(AvailabilityChangeEvent<ReadinessState> event) {
        boolean ofChild = event.getSource() instanceof ApplicationContext source && !source.equals(context);
        if (event.getState() == ReadinessState.ACCEPTING_TRAFFIC && !ofChild) {
            start.close();
        }
    }
}
