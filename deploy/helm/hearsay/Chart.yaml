apiVersion: v2
name: hearsay
description: Hearsay agents, for membership, shared state and service discovery by gossip
type: application
version: 0.10.0
appVersion: 0.10.0
# internalTrafficPolicy is stable from there on.
kubeVersion: ">=1.26.0-0"
