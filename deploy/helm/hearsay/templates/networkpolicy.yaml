{{- if .Values.networkPolicy.enabled -}}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
{{ include "hearsay.metadata" . }}
spec:
  podSelector:
    matchLabels:
      {{- include "hearsay.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              {{- include "hearsay.selector" . | nindent 14 }}
        {{- with .Values.networkPolicy.members }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      ports:
        - {protocol: UDP, port: 7946}
        - {protocol: TCP, port: 7946}
    {{- /* A rule with an empty "from" would admit everybody. */}}
    {{- if .Values.networkPolicy.clients }}
    - from:
        {{- toYaml .Values.networkPolicy.clients | nindent 8 }}
      ports:
        - {protocol: TCP, port: 7475}
        {{- if .Values.consul.enabled }}
        - {protocol: TCP, port: 8500}
        {{- end }}
        {{- if .Values.dns.enabled }}
        - {protocol: UDP, port: 8600}
        - {protocol: TCP, port: 8600}
        {{- end }}
    {{- end }}
{{- end }}
