# Deployment, StatefulSet (stable names, persistence) or DaemonSet (one agent on each node).
kind: StatefulSet
# A DaemonSet has no replicas.
replicas: 3
# The name of the workload and its headless service. Default: the release's name, with "-hearsay" unless it contains that.
fullnameOverride: ""

image:
  # A release's chart names the release's image. In a checkout, name the image that you made with deploy/image/build.
  repository: registry.example.com/hearsay
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

encrypt:
  # With false and without TLS, anyone who reaches a pod can join the cluster.
  enabled: true
  # A secret whose entry "key" has the output of "hearsay keygen". Default: the workload's name.
  existingSecret: ""
# udp, tcp, or mixed while a running cluster moves from one to the other. Default: udp, or tcp with TLS.
transport: ""
tls:
  # A secret with tls.crt, tls.key and ca.crt, as cert-manager makes it. Turns on mutual TLS between members.
  existingSecret: ""
  # The CAs to trust instead of that ca.crt, in a ConfigMap or a secret, as trust-manager makes it. A change of CA needs this.
  caBundle: {configMap: "", secret: "", key: ca.crt}
  # The names or SHA-256 fingerprints of certificates to shut out. A change reaches running pods.
  deny: []
  # The names of the certificates that may join, such as "*.hearsay.shop.svc".
  peers: []
  # Serves Consul's API and the agent's own with the same certificate. Probes and metrics stay plain.
  https: false
# Takes the gossip port out of the sidecars of Istio and Linkerd, if a key or TLS protects it. Behind a sidecar, a pod
# cannot tell a dead member from a hung one, so some starts never end. The port is added to those in podAnnotations.
bypassMesh: true
# A secret whose entry "access" has named tokens. Without consul.enabled, it also needs the entry "token": an admin token for commands in the pods.
accessSecret: ""
# Keeps clusters apart when a pod's address is reused. A template. Use "" in a cluster with Serf's agents.
label: "$(POD_NAMESPACE)/{{ .Release.Name }}"
# The cluster's DNS domain, such as cluster.local. If it is set, pods look each other up by full names. Set it where the
# upstream DNS server is unreachable, because a short name that lists no pod is passed on to that server.
clusterDomain: ""
# Members to join besides this release's pods.
seeds: []
# Whether a pod that finds no ready member starts a new cluster: majority, auto, never or always. With majority, more than
# half of the addresses of the pods and of "seeds" must answer. While no pod is ready, a pod that has refused connections
# for a minute counts too, unless another pod is not responding. A ready pod always rules a new cluster out.
# Use "" with an image before 0.7.
bootstrap: majority
# Who votes on leases: a number for the first pods of this StatefulSet, such as 3, or a list of members' names.
voters: 0
# Further settings, as in an agent's configuration file. They go into a ConfigMap, so keep secrets out.
config: {}

# Consul's HTTP API, on port 8500 of the service NAME-discovery. Clients that register services need kind DaemonSet.
consul:
  enabled: false
  # A secret whose entry "token" has 16 to 1,024 characters. Default: the workload's name.
  existingSecret: ""
# DNS, on port 53 of the service NAME-dns.
dns:
  enabled: false

# Keeps shared state and registered services on a volume. Needs a StatefulSet.
persistence:
  # A StatefulSet must choose true or false. With false, the state is lost when all pods stop at once.
  enabled: null
  size: 1Gi
  # Default: the cluster's default class.
  storageClass: ""

# How long a pod keeps answering after TERM. Its grace period is 40 seconds longer, and at least twice as long.
drainSeconds: 5
# A pod that finds no cluster is ready after join_wait, 15s. This pause gives slow DNS more time before a rollout continues.
minReadySeconds: 10
probes:
  startup: {periodSeconds: 1, failureThreshold: 120}
  liveness: {periodSeconds: 10, failureThreshold: 6}
  readiness: {periodSeconds: 5}
# No CPU limit: a throttled member answers late, and others suspect it.
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}
javaOptions: -XX:MaxRAMPercentage=70

# A DaemonSet gets no budget, because draining a node does not evict its pods.
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
# Needs the Prometheus operator.
serviceMonitor:
  enabled: false
  labels: {}
# Admits gossip only from this release's pods and from "members".
networkPolicy:
  enabled: false
  members: []
  # Who may use metrics, Consul's API and DNS. Default: all pods of the namespace.
  clients:
    - podSelector: {}

podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile: {type: RuntimeDefault}
extraEnv: []
podAnnotations: {}
podLabels: {}
affinity: {}
nodeSelector: {}
tolerations: []
# Default with voters: spread over zones where possible.
topologySpreadConstraints: []
priorityClassName: ""
