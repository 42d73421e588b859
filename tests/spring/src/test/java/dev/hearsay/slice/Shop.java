package dev.hearsay.slice;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application that follows the cache's page. It has a package of its own, because it scans for components. */
@SpringBootApplication
class Shop {}

@Configuration
@EnableCaching
class Caching {}

@RestController
class Prices {
    @GetMapping("/price")
    @Cacheable("prices")
    public String price() {
        return "350";
    }
}
