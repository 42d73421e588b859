package dev.hearsay.examples.orders;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;
import org.springframework.context.annotation.Profile;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/** Knows the items. It needs no code to be found. */
@RestController
@Profile("stock")
class StockController {
    private static final Map<String, Integer> CENTS = Map.of("paper", 450, "ink", 1900);

    /** The port shows which instance has answered. */
    record Item(String name, int cents, int port) {}

    @GetMapping("/{name}")
    ResponseEntity<Item> item(@PathVariable String name, HttpServletRequest request) {
        return ResponseEntity.of(
                Optional.ofNullable(CENTS.get(name)).map(cents -> new Item(name, cents, request.getLocalPort())));
    }
}
