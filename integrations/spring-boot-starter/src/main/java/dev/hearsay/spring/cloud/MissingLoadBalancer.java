package dev.hearsay.spring.cloud;

import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Warns an application that calls services by name without a load balancer. Eureka's starter brings one, so it is easily lost in a move. */
record MissingLoadBalancer(ApplicationContext context) implements SmartInitializingSingleton {
    private static final Logger log = LoggerFactory.getLogger(MissingLoadBalancer.class);
    private static final List<String> CALLERS = List.of(
            "org.springframework.cloud.gateway.route.RouteLocator",
            "org.springframework.cloud.gateway.server.mvc.common.MvcUtils",
            "org.springframework.cloud.openfeign.FeignClient");

    @Override
    public void afterSingletonsInstantiated() {
        if (CALLERS.stream().anyMatch(type -> ClassUtils.isPresent(type, context.getClassLoader()))
                || context.getBeanNamesForAnnotation(LoadBalanced.class).length > 0) {
            log.warn(
                    "There is no load balancer, so lb:// routes and @LoadBalanced or Feign clients cannot call services by name."
                            + " Add the dependency org.springframework.cloud:spring-cloud-starter-loadbalancer");
        }
    }
}
