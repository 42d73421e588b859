# Alert rules for a Hearsay cluster that Prometheus scrapes as one job. docs/troubleshooting.md has the remedies.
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

      # All conditions that have no rule of their own.
      - alert: HearsayCondition
        expr: |
          hearsay_condition{name!~"cut_off|no_majority|lease_lost|unreachable|no_udp|clock_off|state_.*full|store_(missing|failing|damaged)"} == 1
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
          description: "The network is split, or a member has not joined."

      # This also finds a split into equal halves. Members that were replaced do not count.
      - alert: HearsayMemberFailed
        expr: max by (job) (hearsay_members{status="failed"} unless ignoring (status) hearsay_members_missing == 0) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.job }} has failed members: {{ $value }}"
          description: "Restart them, or run `hearsay force-leave NAME` if they are gone for good."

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
