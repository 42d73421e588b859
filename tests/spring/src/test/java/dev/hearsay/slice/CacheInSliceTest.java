package dev.hearsay.slice;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

@WebMvcTest
class CacheInSliceTest {
    @Test
    void aControllerIsTestedWithoutTheCaches(@Autowired MockMvcTester web) {
        assertThat(web.get().uri("/price")).hasBodyTextEqualTo("350");
    }
}
