# For `promtool test rules`. Each series is healthy for 20 minutes, and then as its name says.
rule_files: [../../../../../deploy/prometheus/alerts.yaml]
tests:
  - interval: 1m
    input_series:
      - {series: 'up{job="shop", instance="down"}', values: 1x20 0x20}
      - {series: 'up{job="not-hearsay", instance="down"}', values: 0x40}
      - {series: 'hearsay_members_live{job="shop", instance="well"}', values: 3x40}
      - {series: 'hearsay_members_live{job="shop", instance="cut-off"}', values: 3x20 1x20}
      - {series: 'hearsay_reached{job="shop", instance="cut-off"}', values: 1x20 0x20}
      - {series: 'hearsay_members{job="shop", instance="cut-off", status="failed"}', values: 0x20 2x20}
      - {series: 'hearsay_members{job="shop", instance="well", status="alive"}', values: 3x40}
      - {series: 'hearsay_members{job="replaced", instance="well", status="failed"}', values: 1x40}
      - {series: 'hearsay_members_missing{job="replaced", instance="well"}', values: 0x40}
      - {series: 'hearsay_refutations_total{job="shop", instance="lossy"}', values: 2x20 3+1x20}
      - {series: 'hearsay_lag_worst_minute_seconds{job="shop", instance="slow"}', values: 0.1x20 2x20}
      - {series: 'hearsay_encrypted{job="shop", instance="open"}', values: 1x20 0x20}
      - {series: 'hearsay_state_refused_full_total{job="shop", instance="full"}', values: 0x20 1+1x20}
      - {series: 'hearsay_state_store_failures_total{job="shop", instance="full"}', values: 0x20 1+1x20}
      - {series: 'hearsay_state_store_damaged_total{job="shop", instance="damaged"}', values: _x21 1x20}
      - {series: 'hearsay_state_clocks_apart_total{job="shop", instance="ahead"}', values: 0x20 1+1x20}
      - {series: 'hearsay_services_down{job="shop", instance="well"}', values: 0x20 1x20}
      - {series: 'hearsay_condition{job="shop", instance="throwing", name="job_incomplete"}', values: 0x20 1x20}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 19m
        exp_samples: []
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 39m
        exp_samples:
          - {labels: '{alertname="HearsayDown"}', value: 1}
          - {labels: '{alertname="HearsayUnreachable"}', value: 1}
          - {labels: '{alertname="HearsayMembersDisagree"}', value: 1}
          - {labels: '{alertname="HearsayMemberFailed"}', value: 1}
          - {labels: '{alertname="HearsayFalseSuspicions"}', value: 1}
          - {labels: '{alertname="HearsayOverloaded"}', value: 1}
          - {labels: '{alertname="HearsayNotEncrypted"}', value: 1}
          - {labels: '{alertname="HearsayStateFull"}', value: 1}
          - {labels: '{alertname="HearsayStoreFailing"}', value: 1}
          - {labels: '{alertname="HearsayStoreDamaged"}', value: 1}
          - {labels: '{alertname="HearsayClocksApart"}', value: 1}
          - {labels: '{alertname="HearsayServiceDown"}', value: 1}
          - {labels: '{alertname="HearsayWorkSkipped"}', value: 1}
