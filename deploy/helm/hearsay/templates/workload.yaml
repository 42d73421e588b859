{{- $name := include "hearsay.name" . }}
{{- if and .Values.persistence.enabled (ne .Values.kind "StatefulSet") }}
{{- fail "persistence.enabled needs kind=StatefulSet: each agent locks a file of its own" }}
{{- end }}
{{- if and (eq .Values.kind "StatefulSet") (not (kindIs "bool" .Values.persistence.enabled)) }}
{{- fail "set persistence.enabled: true keeps shared state and Consul's keys on volumes, and false loses them when all pods stop at once. To upgrade a release that has no volumes, set false" }}
{{- end }}
{{- /* 0440, or 0444 without a group: the files belong to root. */}}
{{- $secretMode := ternary 292 288 (empty (.Values.podSecurityContext).fsGroup) }}
{{- $annotations := deepCopy (.Values.podAnnotations | default dict) }}
{{- /* An upgrade with --reuse-values has no bypassMesh. */}}
{{- if and (ne (toString .Values.bypassMesh) "false") (or .Values.encrypt.enabled (.Values.tls).existingSecret) }}
{{- range list "traffic.sidecar.istio.io/excludeInboundPorts" "traffic.sidecar.istio.io/excludeOutboundPorts" "config.linkerd.io/skip-inbound-ports" "config.linkerd.io/skip-outbound-ports" }}
{{- $_ := set $annotations . (append (get $annotations . | nospace | splitList ",") "7946" | compact | uniq | join ",") }}
{{- end }}
{{- end }}
{{- with .Values.config }}
{{- /* A changed configuration starts a rollout. */}}
{{- $_ := set $annotations "checksum/config" (toJson . | sha256sum) }}
{{- end -}}
apiVersion: apps/v1
kind: {{ .Values.kind }}
{{ include "hearsay.metadata" . }}
spec:
  {{- if ne .Values.kind "DaemonSet" }}
  replicas: {{ int .Values.replicas }}
  {{- end }}
  {{- if eq .Values.kind "StatefulSet" }}
  serviceName: {{ $name }}
  podManagementPolicy: Parallel
  {{- end }}
  minReadySeconds: {{ int .Values.minReadySeconds }}
  selector:
    matchLabels:
      {{- include "hearsay.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "hearsay.labels" . | nindent 8 }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with $annotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      # Covers -shutdown-timeout and the end of the process.
      terminationGracePeriodSeconds: {{ add (include "hearsay.shutdownSeconds" .) 5 }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range list "imagePullSecrets" "affinity" "nodeSelector" "tolerations" "topologySpreadConstraints" "priorityClassName" }}
      {{- if get $.Values . }}
      {{- pick $.Values . | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      {{- if and .Values.voters (not .Values.topologySpreadConstraints) }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "hearsay.selector" . | nindent 14 }}
      {{- end }}
      containers:
        {{- include "hearsay.container" . | nindent 8 }}
      volumes:
        - {name: tmp, emptyDir: {}}
        {{- with (.Values.tls).existingSecret }}
        - {name: tls, secret: {secretName: {{ quote . }}, defaultMode: {{ $secretMode }}}}
        - {name: deny, configMap: {name: {{ $name }}-deny}}
        {{- end }}
        {{- with (.Values.tls).caBundle }}
        {{- $items := list (dict "key" (.key | default "ca.crt") "path" "ca.crt") | toJson }}
        {{- if and .configMap .secret }}
        {{- fail "tls.caBundle takes either configMap or secret" }}
        {{- else if .configMap }}
        - {name: ca, configMap: {name: {{ quote .configMap }}, items: {{ $items }}}}
        {{- else if .secret }}
        - {name: ca, secret: {secretName: {{ quote .secret }}, items: {{ $items }}}}
        {{- end }}
        {{- end }}
        {{- with .Values.accessSecret }}
        - {name: access, secret: {secretName: {{ quote . }}, defaultMode: {{ $secretMode }}}}
        {{- end }}
        {{- if not .Values.persistence.enabled }}
        - {name: data, emptyDir: {}}
        {{- end }}
        {{- if .Values.config }}
        - {name: config, configMap: {name: {{ $name }}}}
        {{- end }}
        {{- if or .Values.consul.enabled .Values.accessSecret }}
        - name: token
          secret:
            secretName: {{ ternary (.Values.consul.existingSecret | default $name) .Values.accessSecret .Values.consul.enabled | quote }}
            defaultMode: {{ $secretMode }}
            items: [{key: token, path: token}]
        {{- end }}
  {{- if .Values.persistence.enabled }}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources: {requests: {storage: {{ quote .Values.persistence.size }}}}
  {{- end }}
