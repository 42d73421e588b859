{{- if or .Values.consul.enabled .Values.dns.enabled -}}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "hearsay.name" . }}-discovery
  labels:
    {{- include "hearsay.labels" . | nindent 4 }}
spec:
  # A registration belongs to one agent, so a client must keep reaching that one.
  {{- if eq .Values.kind "DaemonSet" }}
  internalTrafficPolicy: Local
  {{- else }}
  sessionAffinity: ClientIP
  # The longest that Kubernetes allows. Only a DaemonSet is sure to keep a client's agent.
  sessionAffinityConfig: {clientIP: {timeoutSeconds: 86400}}
  {{- end }}
  selector:
    {{- include "hearsay.selector" . | nindent 4 }}
  ports:
    {{- if .Values.consul.enabled }}
    - {name: consul, protocol: TCP, port: 8500, targetPort: consul}
    {{- end }}
    {{- /* These exist even without DNS, because an upgrade could not add both: see dns-service.yaml. */}}
    - {name: dns-udp, protocol: UDP, port: 53, targetPort: 8600}
    - {name: dns-tcp, protocol: TCP, port: 53, targetPort: 8600}
{{- end }}
