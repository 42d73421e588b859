package dev.hearsay.agent.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemoViewTest {
    private final DemoView view = new DemoView();

    /** The story locks the screen and then the view, so the other order would be a deadlock. */
    @Test
    void theScreenIsRedrawnWithoutTheViewsLock() {
        List<Boolean> locked = new ArrayList<>();
        view.onChange(() -> locked.add(Thread.holdsLock(view)));
        view.appear("n1", Map.of());
        view.tell(new DemoView.Sighting("n1", "n2", "alive", "", 1));
        view.tell(new DemoView.Heard("n1", "deploy", 2));
        view.tell(new DemoView.Grant("n1", 7, 3));
        view.vanish("n1");
        assertEquals(List.of(false, false, false, false, false), locked);
    }

    @Test
    void aLeaseHasMovedOnlyWhenAStandbyReportsIt() {
        List<String> standbys = List.of("n1", "n2");
        view.tell(new DemoView.Grant("n3", 7, 1));
        assertEquals(Optional.empty(), view.grantTo(standbys));
        DemoView.Grant latest = new DemoView.Grant("n2", 9, 3);
        view.tell(new DemoView.Grant("n1", 8, 2));
        view.tell(latest);
        assertEquals(Optional.of(latest), view.grantTo(standbys));
    }
}
