package dev.hearsay.spring.cloud;

import dev.hearsay.api.internal.RealMember;
import dev.hearsay.spring.ConditionalOnHearsay;
import dev.hearsay.spring.HearsayAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.cloud.client.ConditionalOnDiscoveryEnabled;
import org.springframework.cloud.loadbalancer.annotation.LoadBalancerClients;
import org.springframework.cloud.loadbalancer.core.ServiceInstanceListSupplier;
import org.springframework.context.annotation.PropertySource;

/**
 * Has Spring's load balancer read the catalog at each call. Its cache is off by default, so that its other configurations, such as
 * {@code zone-preference}, are current as well.
 */
@AutoConfiguration(
        after = HearsayAutoConfiguration.class,
        beforeName = "org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration")
@ConditionalOnClass(ServiceInstanceListSupplier.class)
@ConditionalOnHearsay
@ConditionalOnBean(RealMember.class)
@ConditionalOnDiscoveryEnabled
@PropertySource("classpath:dev/hearsay/spring/cloud/defaults.properties")
@LoadBalancerClients(defaultConfiguration = SupplierConfiguration.class)
public final class HearsayLoadBalancerAutoConfiguration {}
