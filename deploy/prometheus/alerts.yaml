# Alert rules for a Hearsay cluster that Prometheus scrapes as one job. docs/run/runbooks.md has the remedies.
groups:
  - name: hearsay-members
    rules:
      # The second line restricts this to Hearsay's jobs, whatever they are called.
      - alert: HearsayDown
        expr: |
          up == 0
            and on (job) max by (job) (max_over_time(hearsay_members_live[1d]))
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}"

      - alert: HearsayUnreachable
        expr: hearsay_reached == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Other members do not reach {{ $labels.instance }}"
          description: "Run `hearsay info` there, and follow hearsay.reach_advice."

      - alert: HearsayCutOff
        expr: hearsay_condition{name="cut_off"} == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is cut off from its cluster"
          description: "Its answers are empty or stale. Run `hearsay doctor` there."

      - alert: HearsayNoMajority
        expr: hearsay_condition{name="no_majority"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot get leases"
          description: "Its locked jobs do not run. `hearsay leases` says which voters are missing."

      - alert: HearsayLeaseLost
        expr: hearsay_condition{name="lease_lost"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not renew a lease"
          description: "Its log names the lease. Check whether the job has finished, and consider a longer term."

      - alert: HearsayWorkSkipped
        expr: hearsay_condition{name=~"job_incomplete|callback_failed|messages_missed|values_unreadable"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The application at {{ $labels.instance }} has skipped work: {{ $labels.name }}"
          description: "`hearsay doctor` gives the remedy, and the member's log has the cause."

      # All conditions that have no rule of their own.
      - alert: HearsayCondition
        expr: |
          hearsay_condition{name!~"cut_off|no_majority|lease_lost|job_incomplete|callback_failed|messages_missed|values_unreadable|unreachable|no_udp|clock_off|writes_unreplicated|state_.*full|store_(missing|failing|damaged)"} == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has the condition {{ $labels.name }}"
          description: "`hearsay doctor` prints the remedy."

      - alert: HearsayMembersDisagree
        expr: max by (job) (hearsay_members_live) != min by (job) (hearsay_members_live)
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The members of {{ $labels.job }} disagree on how many are alive"
          description: "The network is partitioned, or a member has not joined."

      # This also detects a network partition into equal halves. Members that an authoritative list has dropped do not count.
      - alert: HearsayMemberFailed
        expr: max by (job) (hearsay_members{status="failed"} unless ignoring (status) hearsay_members_missing == 0) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has failed members: {{ $value }}"
          description: "Check the network first: they may be running beyond a network partition. If their processes have stopped, restart them, or run `hearsay force-leave NAME`."

      - alert: HearsayFalseSuspicions
        expr: increase(hearsay_refutations_total[15m]) > 5
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps being suspected although it runs"
          description: "Look for packet loss and long pauses."

      - alert: HearsayOverloaded
        expr: hearsay_lag_worst_minute_seconds > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} keeps stalling for more than a second"
          description: "Give it more CPU or heap before the others declare it failed."

      - alert: HearsayNotEncrypted
        expr: hearsay_encrypted == 0 unless hearsay_tls_expiry_timestamp_seconds
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has no key, so anybody who reaches it can join"

  - name: hearsay-data
    rules:
      - alert: HearsayStateNearlyFull
        expr: hearsay_condition{name="state_nearly_full"} == 1
        labels: {severity: warning}
        annotations:
          summary: "The shared state of {{ $labels.instance }} has reached 80 % of a limit"
          description: "Raise the heap and the limits on all members, or write fewer keys."

      - alert: HearsayStateFull
        expr: increase(hearsay_state_refused_full_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} refuses writes for lack of room"
          description: "Raise the heap and the limits on all members. Deleted keys count until their tombstones expire."

      - alert: HearsayStoreFailing
        expr: increase(hearsay_state_store_failures_total[10m]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot write its state store"
          description: "Its disk is full or broken."

      - alert: HearsayStoreMissing
        expr: hearsay_condition{name="store_missing"} == 1
        labels: {severity: critical}
        annotations:
          summary: "The state store of {{ $labels.instance }} was deleted or replaced"
          description: "Export the state unless another member has it, and then restart this one."

      - alert: HearsayStoreDamaged
        # Damage is counted before the first scrape, so increase() would miss it.
        expr: hearsay_state_store_damaged_total > 0 or ignoring (name) hearsay_condition{name="store_damaged"} == 1
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} started from a damaged state store"
          description: "Check its disk, and restore a backup if keys are missing. A restart clears this alert."

      - alert: HearsayCertificateExpiring
        expr: hearsay_condition{name=~"tls_expiring|https_expiring"} == 1
        labels: {severity: critical}
        annotations:
          summary: "A certificate of {{ $labels.instance }} is about to expire"
          description: "`hearsay doctor` names the file and the time. Renew it; no restart is needed."

      - alert: HearsayClocksApart
        expr: increase(hearsay_state_clocks_apart_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The clock of {{ $labels.instance }} differs from another member's"
          description: "Entries may expire early or late. Check NTP where hearsay_state_clock_offset_seconds is not 0."

      - alert: HearsayServiceDown
        expr: max by (job) (hearsay_services_down) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has services whose instances are all critical: {{ $value }}"
          description: "`hearsay services` names them."

      # A service without instances is not listed at all. docs/run/monitoring.md shows how to watch a service by name.
      - alert: HearsayServiceGone
        expr: max by (job) (hearsay_services) < max by (job) (max_over_time(hearsay_services[1h]))
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has lost a service within the last hour"
          description: "`hearsay services` lists the remaining ones. Ignore this alert if you have retired a service."

      - alert: HearsayWritesUnreplicated
        expr: hearsay_condition{name="writes_unreplicated"} == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The writes of {{ $labels.instance }} reach no other member"
          description: "Do not kill this member. Check its firewall, and run `hearsay doctor` there."

  # These alerts outlast the process that lost the data. Their end does not mean that the data is back.
  - name: hearsay-losses
    rules:
      # Within the last day, the job knew a write from before the bootstrap, and no running member knows one.
      # The last line ends the alert after an hour.
      - alert: HearsayClusterEmpty
        expr: |
          min by (job) (hearsay_bootstrap_timestamp_seconds > 0)
              > min by (job) (min_over_time(hearsay_oldest_write_timestamp_seconds[1d]))
            unless min by (job) (hearsay_bootstrap_timestamp_seconds > 0)
              > min by (job) (hearsay_oldest_write_timestamp_seconds)
            unless on (job) (hearsay_bootstrap_timestamp_seconds > 0) == hearsay_bootstrap_timestamp_seconds offset 1h
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.job }} has restarted without its shared state"
          description: "Import a backup. To prevent this, give at least two members a state file."

      # In this rule and the next, "or" covers a new member that counted the loss before its first scrape.
      - alert: HearsayPartitionDataDiscarded
        expr: |
          increase(hearsay_partition_states_discarded_total[15m]) > 0
            or max_over_time(hearsay_partition_states_discarded_total[15m]) > 0
              unless last_over_time(hearsay_partition_states_discarded_total[1d] offset 15m)
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has discarded the data of partitions"
          description: "Its log names the partitions and the reason."

      - alert: HearsayShutdownIncomplete
        expr: |
          max by (job) (
            increase(hearsay_shutdowns_incomplete_total[15m]) > 0
              or max_over_time(hearsay_shutdowns_incomplete_total[15m]) > 0
                unless last_over_time(hearsay_shutdowns_incomplete_total[1d] offset 15m))
        labels: {severity: critical}
        annotations:
          summary: "A member of {{ $labels.job }} has shut down without handing off all its data"
          description: "Pause the rollout. That member's log says what was lost; it may need a longer shutdown timeout."

      # Nobody hears the shutdown of a member that is cut off, so this rule reads its last metrics.
      # The count of probes shows whether the same process still runs.
      - alert: HearsayWritesLost
        expr: |
          max_over_time((
            hearsay_state_alone offset 1m > 0
              and hearsay_reached offset 1m == 0
              unless hearsay_state_store_bytes offset 1m
              unless hearsay_probes_total >= hearsay_probes_total offset 1m
          )[15m:15s])
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has vanished while cut off, with {{ $value }} writes that no other member had"
          description: "It has no state file, so these writes are lost if its process has stopped."
