apiVersion: v1
kind: Service
{{ include "hearsay.metadata" . }}
spec:
  # The name resolves to all pods, also those that are not ready: they must find each other first.
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    {{- include "hearsay.selector" . | nindent 4 }}
  ports:
    - {name: gossip-udp, protocol: UDP, port: 7946, targetPort: gossip-udp}
    - {name: gossip-tcp, protocol: TCP, appProtocol: tcp, port: 7946, targetPort: gossip-tcp}
    - {name: metrics, protocol: TCP, port: 7475, targetPort: probes}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ include "hearsay.name" . }}-ready
  labels:
    {{- include "hearsay.labels" . | nindent 4 }}
spec:
  # The name resolves to the ready pods. While there is none, a new pod may start a cluster beside broken ones.
  clusterIP: None
  selector:
    {{- include "hearsay.selector" . | nindent 4 }}
  ports:
    - {name: gossip-tcp, protocol: TCP, appProtocol: tcp, port: 7946, targetPort: gossip-tcp}
