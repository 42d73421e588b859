package dev.hearsay.slice;

import org.springframework.cache.annotation.Cacheable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class Prices {
    @GetMapping("/price")
    @Cacheable("prices")
    public String price() {
        return "350";
    }
}
