# Three agents whose shared state outlives all pods.
kind: StatefulSet
persistence: {enabled: true}
