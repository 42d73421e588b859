package dev.hearsay.examples.orders;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;

/** Passes a request on to an instance of the service that its path names. */
@RestController
@Profile("gateway")
class GatewayController {
    private final RestClient services;
    private final LoadBalancerClient balancer;

    GatewayController(RestClient.Builder services, LoadBalancerClient balancer) {
        this.services = services.build();
        this.balancer = balancer;
    }

    /** Tells the live page where to connect. Any instance will do. */
    @GetMapping("/socket")
    String socket() {
        ServiceInstance orders = balancer.choose("orders");
        if (orders == null) {
            throw new IllegalStateException("No instances available for orders");
        }
        return "ws://" + orders.getHost() + ":" + orders.getPort() + "/live/socket";
    }

    @RequestMapping("/{service:orders|stock}/{item}")
    ResponseEntity<byte[]> forward(HttpMethod method, @PathVariable String service, @PathVariable String item) {
        return services.method(method)
                .uri("http://{service}/{item}", service, item)
                .exchange((request, response) -> ResponseEntity.status(response.getStatusCode())
                        .headers(headers ->
                                headers.setContentType(response.getHeaders().getContentType()))
                        .body(response.getBody().readAllBytes()));
    }

    /** The load balancer throws the second exception if a service has no instance. */
    @ExceptionHandler({RestClientException.class, IllegalStateException.class})
    ProblemDetail unreachable(RuntimeException failure) {
        return ProblemDetail.forStatusAndDetail(HttpStatus.BAD_GATEWAY, failure.getMessage());
    }
}
