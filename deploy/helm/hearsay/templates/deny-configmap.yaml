{{- if (.Values.tls).existingSecret }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "hearsay.name" . }}-deny
  labels:
    {{- include "hearsay.labels" . | nindent 4 }}
data:
  deny: {{ join "\n" .Values.tls.deny | quote }}
{{- end }}
