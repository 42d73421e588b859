package dev.hearsay.examples.orders;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.spring.HearsayListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Profile;
import org.springframework.http.ResponseEntity;
import org.springframework.messaging.simp.SimpMessagingTemplate;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

/** Takes orders for the items in stock, counts them in shared state, and tells the live pages. */
@RestController
@Profile("orders")
class OrdersController {
    private static final Logger log = LoggerFactory.getLogger(OrdersController.class);

    private final Cluster cluster;
    private final RestClient stock;
    private final SimpMessagingTemplate pages;

    OrdersController(Cluster cluster, RestClient.Builder services, SimpMessagingTemplate pages) {
        this.cluster = cluster;
        this.stock = services.clone().baseUrl("http://stock").build();
        this.pages = pages;
    }

    record Receipt(StockController.Item item, long sold, String takenBy) {}

    @PostMapping("/{name}")
    Receipt order(@PathVariable String name) {
        StockController.Item item = stock.get().uri("/{name}", name).retrieve().body(StockController.Item.class);
        Receipt receipt = new Receipt(
                requireNonNull(item, "stock has sent no body"),
                cluster.state().counter(name).add(1).join(),
                cluster.self().name());
        pages.convertAndSend("/topic/orders", receipt);
        return receipt;
    }

    @GetMapping("/{name}")
    long sold(@PathVariable String name) {
        return cluster.state().counter(name).value();
    }

    @ExceptionHandler(HttpClientErrorException.NotFound.class)
    ResponseEntity<Void> notInStock() {
        return ResponseEntity.notFound().build();
    }

    @HearsayListener
    void onMember(MemberEvent event) {
        log.info("{} {}", event.kind(), event.member().name());
    }
}
