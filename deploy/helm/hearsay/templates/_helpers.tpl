{{/* A StatefulSet's name has at most 52 characters: its pods get a label of that name and a hash. */}}
{{- define "hearsay.name" -}}
{{- $usual := ternary .Release.Name (printf "%s-hearsay" .Release.Name) (contains "hearsay" .Release.Name) }}
{{- $name := .Values.fullnameOverride | default $usual }}
{{- if not (regexMatch "^[a-z]([-a-z0-9]{0,50}[a-z0-9])?$" $name) }}
{{- fail (printf "%q cannot name a service: set fullnameOverride to at most 52 of a-z, 0-9 and -, with a letter first" $name) }}
{{- end }}
{{- $name }}
{{- end }}

{{- define "hearsay.voters" -}}
{{- if kindIs "slice" .Values.voters }}
{{- join "," .Values.voters }}
{{- else if int .Values.voters }}
{{- if or (ne .Values.kind "StatefulSet") (gt (int .Values.voters) (int .Values.replicas)) }}
{{- fail "a number of voters needs kind=StatefulSet with at least as many replicas: otherwise list the voters' names" }}
{{- end }}
{{- range $i := until (int .Values.voters) }}{{ if $i }},{{ end }}{{ include "hearsay.name" $ }}-{{ $i }}{{ end }}
{{- end }}
{{- end }}

{{- define "hearsay.selector" -}}
app.kubernetes.io/name: hearsay
app.kubernetes.io/instance: {{ quote .Release.Name }}
{{- end }}

{{- define "hearsay.labels" -}}
{{ include "hearsay.selector" . }}
app.kubernetes.io/version: {{ quote .Chart.AppVersion }}
{{- end }}

{{- define "hearsay.metadata" -}}
metadata:
  name: {{ include "hearsay.name" . }}
  labels:
    {{- include "hearsay.labels" . | nindent 4 }}
{{- end }}

{{/* The drain may take at most half of a shutdown, and the other steps get at least 35 s. */}}
{{- define "hearsay.shutdownSeconds" -}}
{{ add .Values.drainSeconds (max .Values.drainSeconds 35) }}
{{- end }}
