package dev.hearsay.spring.cloud;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** An instance of the catalog, as Spring Cloud sees it. It is no record, so that its JSON has only Spring's properties. */
final class CatalogInstance implements ServiceInstance {
    private final dev.hearsay.api.service.ServiceInstance instance;

    private CatalogInstance(dev.hearsay.api.service.ServiceInstance instance) {
        this.instance = instance;
    }

    /** Returns the instances that should get calls. */
    static List<ServiceInstance> of(List<dev.hearsay.api.service.ServiceInstance> healthy) {
        return healthy.stream()
                .filter(each -> each.weight() > 0)
                .<ServiceInstance>map(CatalogInstance::new)
                .toList();
    }

    @Override
    public String getInstanceId() {
        return instance.member() + ":" + instance.service().id();
    }

    @Override
    public String getServiceId() {
        return instance.service().name();
    }

    /** Spring puts the host into URLs as it is, so an IPv6 address has its brackets. */
    @Override
    public String getHost() {
        return instance.host().contains(":") ? "[" + instance.host() + "]" : instance.host();
    }

    @Override
    public int getPort() {
        return instance.port();
    }

    @Override
    public boolean isSecure() {
        return Boolean.parseBoolean(instance.service().meta().get("secure"));
    }

    @Override
    public URI getUri() {
        return URI.create((isSecure() ? "https://" : "http://") + instance.authority());
    }

    /** The service's metadata wins over its weight and the member's tags. */
    @Override
    public Map<String, String> getMetadata() {
        Map<String, String> metadata = new TreeMap<>(instance.memberTags());
        metadata.put("weight", Integer.toString(instance.weight()));
        metadata.putAll(instance.service().meta());
        return metadata;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CatalogInstance that && instance.equals(that.instance);
    }

    @Override
    public int hashCode() {
        return instance.hashCode();
    }

    @Override
    public String toString() {
        return instance.toString();
    }
}
