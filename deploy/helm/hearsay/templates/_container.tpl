{{- define "hearsay.container" -}}
{{- $name := include "hearsay.name" . -}}
{{- $bundle := or ((.Values.tls).caBundle).configMap ((.Values.tls).caBundle).secret -}}
{{- $token := or .Values.consul.enabled .Values.accessSecret -}}
{{- $domain := "" -}}
{{- with .Values.clusterDomain }}{{ $domain = printf ".$(POD_NAMESPACE).svc.%s." (trimSuffix "." .) }}{{ end -}}
{{- /* A flag would override a choice in config or extraEnv, which the chart's default must not do. */ -}}
{{- $chosen := or (.Values.config).bootstrap (contains "HEARSAY_BOOTSTRAP" (toJson .Values.extraEnv)) -}}
- name: hearsay
  image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
  imagePullPolicy: {{ .Values.image.pullPolicy }}
  args:
    - agent
    - -environment
    - -probe-addr=0.0.0.0:7475
    - -leave-on-terminate
    - -shutdown-timeout={{ include "hearsay.shutdownSeconds" . }}s
    - -drain={{ int .Values.drainSeconds }}s
    - -services-file=/data/services
    {{- if .Values.encrypt.enabled }}
    - -rotated-keys-file=/data/keys
    {{- end }}
    {{- if and .Values.bootstrap (not (and $chosen (eq .Values.bootstrap "majority"))) }}
    - -bootstrap={{ .Values.bootstrap }}
    {{- end }}
    {{- with .Values.transport }}
    - -transport={{ . }}
    {{- end }}
    {{- if (.Values.tls).existingSecret }}
    - -tls-cert=/run/hearsay-tls/tls.crt
    - -tls-key=/run/hearsay-tls/tls.key
    - -tls-ca=/run/hearsay-{{ if $bundle }}ca{{ else }}tls{{ end }}/ca.crt
    - -tls-deny-file=/run/hearsay-deny/deny
    - {{ join "," .Values.tls.peers | required "tls.existingSecret needs tls.peers" | printf "-tls-peers=%s" | quote }}
    {{- if .Values.tls.https }}
    - -https
    {{- end }}
    {{- else if or (.Values.tls).peers (.Values.tls).https (.Values.tls).deny $bundle }}
    {{- fail "tls.peers, tls.https, tls.deny and tls.caBundle need tls.existingSecret" }}
    {{- end }}
    {{- if .Values.accessSecret }}
    - -http-access-file=/run/hearsay-access/access
    {{- end }}
    {{- if .Values.persistence.enabled }}
    - -state-file=/data/state
    {{- end }}
    {{- if .Values.config }}
    - -config-dir=/etc/hearsay
    {{- end }}
    {{- if .Values.consul.enabled }}
    - -consul-addr=0.0.0.0:8500
    {{- end }}
    {{- if $token }}
    - -token-file=/run/hearsay/token
    {{- end }}
    {{- if .Values.dns.enabled }}
    - -dns-addr=0.0.0.0:8600
    {{- end }}
  env:
    - name: POD_NAMESPACE
      valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
    - name: HEARSAY_NAME
      valueFrom: {fieldRef: {fieldPath: {{ ternary "spec.nodeName" "metadata.name" (eq .Values.kind "DaemonSet") }}}}
    - name: HEARSAY_ADVERTISE
      valueFrom: {fieldRef: {fieldPath: status.podIP}}
    - name: HEARSAY_TAGS_ZONE
      valueFrom: {fieldRef: {fieldPath: "metadata.labels['topology.kubernetes.io/zone']"}}
    - name: HEARSAY_SEEDS
      value: {{ prepend (.Values.seeds | default list) (printf "ready=%s-ready%s/%s%s" $name $domain $name $domain) | join "," | quote }}
    {{- with include "hearsay.voters" . }}
    - name: HEARSAY_VOTERS
      value: {{ quote . }}
    {{- end }}
    - name: HEARSAY_LABEL
      value: {{ tpl .Values.label . | quote }}
    {{- if .Values.encrypt.enabled }}
    - name: HEARSAY_ENCRYPT
      valueFrom: {secretKeyRef: {name: {{ .Values.encrypt.existingSecret | default $name | quote }}, key: key}}
    {{- else if not (.Values.tls).existingSecret }}
    {{- /* Unlike HEARSAY_ENCRYPT=none, this yields to a key from elsewhere. */}}
    - name: HEARSAY_ALLOW_UNENCRYPTED
      value: "true"
    {{- end }}
    {{- if $token }}
    - name: HEARSAY_TOKEN_FILE
      value: /run/hearsay/token
    {{- end }}
    - name: HEARSAY_OPTS
      value: {{ quote .Values.javaOptions }}
    {{- with .Values.extraEnv }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  ports:
    - {name: gossip-udp, protocol: UDP, containerPort: 7946}
    - {name: gossip-tcp, protocol: TCP, containerPort: 7946}
    - {name: probes, protocol: TCP, containerPort: 7475}
    {{- if .Values.consul.enabled }}
    - {name: consul, protocol: TCP, containerPort: 8500}
    {{- end }}
    {{- if or .Values.consul.enabled .Values.dns.enabled }}
    - {name: dns-udp, protocol: UDP, containerPort: 8600}
    - {name: dns-tcp, protocol: TCP, containerPort: 8600}
    {{- end }}
  {{- range $probe, $timing := .Values.probes }}
  {{ $probe }}Probe:
    httpGet: {path: {{ ternary "/readyz" "/livez" (eq $probe "readiness") }}, port: probes}
    {{- with $timing }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
  {{- end }}
  resources:
    {{- toYaml .Values.resources | nindent 4 }}
  securityContext:
    allowPrivilegeEscalation: false
    readOnlyRootFilesystem: true
    capabilities: {drop: [ALL]}
  volumeMounts:
    - {name: data, mountPath: /data}
    - {name: tmp, mountPath: /tmp}
    {{- if (.Values.tls).existingSecret }}
    - {name: tls, mountPath: /run/hearsay-tls, readOnly: true}
    - {name: deny, mountPath: /run/hearsay-deny, readOnly: true}
    {{- end }}
    {{- if $bundle }}
    - {name: ca, mountPath: /run/hearsay-ca, readOnly: true}
    {{- end }}
    {{- if .Values.accessSecret }}
    - {name: access, mountPath: /run/hearsay-access, readOnly: true}
    {{- end }}
    {{- if .Values.config }}
    - {name: config, mountPath: /etc/hearsay, readOnly: true}
    {{- end }}
    {{- if $token }}
    - {name: token, mountPath: /run/hearsay, readOnly: true}
    {{- end }}
{{- end }}
