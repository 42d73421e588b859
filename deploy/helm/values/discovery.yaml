# An agent on each node, with Consul's HTTP API and DNS.
kind: DaemonSet
consul: {enabled: true}
dns: {enabled: true}
