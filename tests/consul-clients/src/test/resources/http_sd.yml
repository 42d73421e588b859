scrape_configs:
  - job_name: http_sd
    http_sd_configs:
      - url: http://127.85.0.1:18080/v1/sd/prometheus
        refresh_interval: 2s
    relabel_configs:
      - {source_labels: [__meta_hearsay_service, __meta_hearsay_health], regex: web;passing, action: keep}
      - {source_labels: [__meta_hearsay_service_id], target_label: id}
      - {source_labels: [__meta_hearsay_service_metadata_version], target_label: version}
