{{- if .Values.config -}}
{{- $instead := dict "drain" "drainSeconds" "state_file" "persistence" "services_file" "persistence" "encrypt_key" "encrypt" "rotated_keys_file" "persistence" "consul_addr" "consul" "dns_addr" "dns" }}
{{- range $key, $_ := .Values.config }}
{{- if hasKey $instead (lower $key) }}
{{- fail (printf "config.%s is set by the chart: use the value %s" $key (get $instead (lower $key))) }}
{{- else if has (lower $key) (list "node_name" "bind" "advertise" "probe_addr" "leave_on_terminate" "shutdown_timeout" "leave_budget") }}
{{- fail (printf "config.%s is set by the chart: remove it" $key) }}
{{- end }}
{{- end -}}
apiVersion: v1
kind: ConfigMap
{{ include "hearsay.metadata" . }}
data:
  agent.json: |
    {{- toPrettyJson .Values.config | nindent 4 }}
{{- end }}
