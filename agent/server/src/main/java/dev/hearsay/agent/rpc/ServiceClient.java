package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.service.CheckDefinition;
import dev.hearsay.agent.service.DefinitionJson;
import dev.hearsay.api.service.Registration;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks a running agent about services, over its {@link RpcClient}, whose rules hold. {@code RpcServices} has the fields. */
public final class ServiceClient {
    /** In a watch, the status of an instance that has ended. */
    public static final String GONE = "gone";

    private final RpcClient agent;

    ServiceClient(RpcClient agent) {
        this.agent = agent;
    }

    /** Returns the instances of a service, or of all if the name is empty. Critical ones are included. */
    public List<RpcMap> instances(String name) throws IOException, RpcException {
        return agent.call(RpcCommand.SERVICES_LIST, map("Name", name)).maps("Instances");
    }

    /** Hands out the same instances as they arrive, service by service. */
    public void eachInstance(String name, Consumer<RpcMap> each) throws IOException, RpcException {
        agent.list(RpcCommand.SERVICES_LIST, map("Name", name), each);
    }

    /** Asks for the same instances, and for their changes. Read them with {@link RpcClient#next}. */
    public void watch(String name) throws IOException, RpcException {
        agent.call(RpcCommand.SERVICES_WATCH, map("Name", name));
    }

    /** Registers a service on the agent's member. */
    public void register(Registration registration) throws IOException, RpcException {
        write("register", map("Definition", DefinitionJson.of(registration).toString()));
    }

    /** Removes a service. The agent refuses an unknown id. */
    public void deregister(String serviceId) throws IOException, RpcException {
        write("deregister", map("ID", serviceId));
    }

    /** Adds a check. */
    public void addCheck(CheckDefinition check) throws IOException, RpcException {
        write("add-check", map("Definition", DefinitionJson.of(check).toString()));
    }

    /** Removes a check. The agent refuses an unknown id. */
    public void removeCheck(String checkId) throws IOException, RpcException {
        write("remove-check", map("ID", checkId));
    }

    /** Begins maintenance of a service, or of the whole member if the id is empty. */
    public void beginMaintenance(String serviceId, String reason) throws IOException, RpcException {
        write("begin-maintenance", map("ID", serviceId, "Reason", reason));
    }

    /** Ends that maintenance. */
    public void endMaintenance(String serviceId) throws IOException, RpcException {
        write("end-maintenance", map("ID", serviceId));
    }

    /** Sets the status of a TTL check. */
    public void report(String checkId, String status, String output) throws IOException, RpcException {
        write("report", map("ID", checkId, "Status", status, "Output", output));
    }

    private void write(String operation, Map<String, @Nullable Object> fields) throws IOException, RpcException {
        Map<String, @Nullable Object> body = map("Operation", operation);
        body.putAll(fields);
        agent.call(RpcCommand.SERVICES_WRITE, body);
    }
}
