package dev.hearsay.hosts;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Kubernetes objects, read strictly: an unknown or repeated field fails, and so does a value of the wrong type. */
record Manifest(List<HasMetadata> objects) {
    static final Path PLAIN = Path.of("../../deploy/kubernetes");

    private static final List<Class<? extends HasMetadata>> KINDS = List.of(
            ConfigMap.class,
            DaemonSet.class,
            Deployment.class,
            Job.class,
            NetworkPolicy.class,
            PersistentVolumeClaim.class,
            PodDisruptionBudget.class,
            Service.class,
            ServiceMonitor.class,
            StatefulSet.class);

    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .withCoercionConfig(
                    LogicalType.Textual,
                    text -> text.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                            .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
            // The model would collect unknown fields in a map.
            .annotationIntrospector(new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(MapperConfig<?> config, Annotated member) {
                    return false;
                }
            })
            .build();

    static Manifest parse(String yaml) throws IOException {
        List<HasMetadata> objects = new ArrayList<>();
        for (JsonNode document :
                YAML.readerFor(JsonNode.class).<JsonNode>readValues(yaml).readAll()) {
            String type = document.path("apiVersion").asString() + " "
                    + document.path("kind").asString();
            Class<? extends HasMetadata> known = KINDS.stream()
                    .filter(kind -> type.equals(HasMetadata.getApiVersion(kind) + " " + HasMetadata.getKind(kind)))
                    .findFirst()
                    .orElseThrow(() -> new IOException("unknown type: " + type));
            objects.add(YAML.treeToValue(document, known));
        }
        return new Manifest(objects);
    }

    /** The lines that the manual gives an application's container. */
    static Container documentedContainer() throws IOException {
        return documented().container();
    }

    static Service documentedService() throws IOException {
        return documented().headlessService();
    }

    /** Returns the manual's Deployment with its Services. */
    static Manifest documented() throws IOException {
        String page = Files.readString(Path.of("../../docs/run/kubernetes.md"));
        return parse(Pattern.compile("(?s)```yaml(.*?)```")
                .matcher(page)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    <T> List<T> all(Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    Service headlessService() {
        return all(Service.class).stream()
                .filter(service -> "None".equals(service.getSpec().getClusterIP()))
                .findFirst()
                .orElseThrow();
    }

    PodTemplateSpec pod() {
        for (HasMetadata object : objects) {
            if (object instanceof Deployment deployment) {
                return deployment.getSpec().getTemplate();
            } else if (object instanceof StatefulSet set) {
                return set.getSpec().getTemplate();
            } else if (object instanceof DaemonSet set) {
                return set.getSpec().getTemplate();
            }
        }
        throw new AssertionError("no workload in " + objects);
    }

    Container container() {
        return pod().getSpec().getContainers().get(0);
    }
}
