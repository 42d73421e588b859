// An application with npm's consul. The class Application describes its arguments and its output.
import { once } from "node:events";
import Consul from "consul";

const [name, host, port] = process.argv.slice(2);
const consul = new Consul({ host, port: Number(port) });

const describe = ({ Node, Service }) => `${Service.ID}@${Service.Address || Node.Address}:${Service.Port}/${Service.Meta.version}`;

await consul.agent.service.register({ name, port: 8080, tags: ["client"], check: { ttl: "10m" } });
await consul.agent.check.pass({ id: `service:${name}`, note: "all is well" });
const watch = consul.watch({ method: consul.health.service, options: { service: "web", passing: true, wait: "5m" } });
watch.on("change", (entries) => console.log("sees", ...entries.map(describe)));
await once(process.stdin.resume(), "end");
watch.end();
await consul.agent.service.deregister(name);
