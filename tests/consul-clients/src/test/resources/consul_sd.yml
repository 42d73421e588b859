scrape_configs:
  - job_name: consul_sd
    consul_sd_configs:
      - server: 127.85.0.1:18500
        refresh_interval: 250ms
    relabel_configs:
      - {source_labels: [__meta_consul_service, __meta_consul_health], regex: web;passing, action: keep}
      - {source_labels: [__meta_consul_service_id], target_label: id}
      - {source_labels: [__meta_consul_service_metadata_version], target_label: version}
