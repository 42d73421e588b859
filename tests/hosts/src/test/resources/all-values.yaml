# Takes each optional branch of the chart's templates.
image: {repository: example.com/gossip, tag: "1.10"}
imagePullSecrets: [{name: registry}]
encrypt: {existingSecret: keys}
label: "a: b # c"
seeds: [other, "[fd00::1]:7946"]
config: {state_max_bytes: 134217728, tags: {role: "yes"}}
consul: {enabled: true, existingSecret: tokens}
dns: {enabled: true}
persistence: {enabled: true, storageClass: fast}
drainSeconds: 40
podDisruptionBudget: {maxUnavailable: 25%}
serviceMonitor: {enabled: true, labels: {release: prometheus}}
networkPolicy: {enabled: true, members: [{podSelector: {matchLabels: {app: orders}}}]}
extraEnv: [{name: HEARSAY_TAGS_TEAM, value: shop}]
podAnnotations: {scrape: "true"}
podLabels: {tier: "1"}
affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}}
nodeSelector: {disk: ssd}
tolerations: [{operator: Exists}]
topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]
priorityClassName: high
