{{- if and .Values.podDisruptionBudget.enabled (ne .Values.kind "DaemonSet") -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "hearsay.metadata" . }}
spec:
  maxUnavailable: {{ .Values.podDisruptionBudget.maxUnavailable }}
  selector:
    matchLabels:
      {{- include "hearsay.selector" . | nindent 6 }}
{{- end }}
