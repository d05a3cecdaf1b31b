# Run with: promtool test rules .ci/collector-alerts-test.yaml
rule_files: [../docs/examples/collector-alerts.yaml]
evaluation_interval: 1m
tests:
  - name: healthy collectors raise nothing, whether they follow (1) or run daily (2), also with an old gap
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{node_id="1"}', values: 1+0x1500}
      - {series: 'kraft_audit_collector_max_age_seconds{node_id="1"}', values: 300+0x1500}
      - {series: 'kraft_audit_collector_last_good_round_timestamp_seconds{node_id="1"}', values: 0+60x1500}
      - {series: 'kraft_audit_collector_newest_record_timestamp_seconds{node_id="1"}', values: 0+60x1500}
      - {series: 'kraft_audit_collector_gaps{node_id="1"}', values: 2+0x1500}
      - {series: 'kraft_audit_collector_text_log{node_id="1"}', values: 1+0x1500}
      - {series: 'kraft_audit_collector_up{node_id="2"}', values: 1+0x1500}
      - {series: 'kraft_audit_collector_max_age_seconds{node_id="2"}', values: 93600+0x1500}
      - {series: 'kraft_audit_collector_last_good_round_timestamp_seconds{node_id="2"}', values: 0+0x1470 88200+0x30}
      - {series: 'kraft_audit_collector_newest_record_timestamp_seconds{node_id="2"}', values: 0+0x1470 88200+0x30}
    promql_expr_test:
      - {expr: 'max_over_time(ALERTS[2d])', eval_time: 25h, exp_samples: []}

  - name: one host of two stops exporting
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{node_id="1"}', values: 1+0x60}
      - {series: 'kraft_audit_collector_up{node_id="2"}', values: 1+0x10}
    promql_expr_test:
      - expr: &firing 'count by (alertname, node_id) (ALERTS{alertstate="firing"})'
        eval_time: 50m
        exp_samples: [{labels: '{alertname="KRaftCollectorIsMissing", node_id="2"}', value: 1}]

  - name: the status had no node id before the first round (1), and while a volume was not mounted (2)
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{folder="/one"}', values: 0 stale}
      - {series: 'kraft_audit_collector_up{folder="/one",node_id="1"}', values: _ 1+0x120}
      - {series: 'kraft_audit_collector_up{folder="/two"}', values: _x30 0 stale}
      - {series: 'kraft_audit_collector_up{folder="/two",node_id="2"}', values: 1+0x29 stale 1+0x90}
    promql_expr_test:
      - {expr: *firing, eval_time: 2h, exp_samples: []}

  - name: no host has ever exported
    interval: 1m
    input_series: []
    promql_expr_test:
      - {expr: *firing, eval_time: 10m, exp_samples: [{labels: '{alertname="KRaftCollectorIsMissing"}', value: 1}]}

  - name: collecting fails on 1, and the exporting job has stopped on 2
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{node_id="1"}', values: 1+0x10 0+0x20}
      - {series: 'kraft_audit_collector_up{node_id="2"}', values: 1+0x30}
      - {series: 'kraft_audit_collector_max_age_seconds{node_id="2"}', values: 300+0x30}
      - {series: 'kraft_audit_collector_last_good_round_timestamp_seconds{node_id="2"}', values: 0+60x10 600+0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="KRaftCollectorFails", node_id="1"}', value: 1}
          - {labels: '{alertname="KRaftEvidenceIsOld", node_id="2"}', value: 1}

  - name: 1 has a new gap, and Kafka has written nothing on 2 for more than a day
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{node_id="1"}', values: 1+0x1500}
      - {series: 'kraft_audit_collector_gaps{node_id="1"}', values: 1+0x1400 2+0x100}
      - {series: 'kraft_audit_collector_last_good_round_timestamp_seconds{node_id="2"}', values: 0+60x1500}
      - {series: 'kraft_audit_collector_newest_record_timestamp_seconds{node_id="2"}', values: 0+0x1500}
    promql_expr_test:
      - expr: *firing
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="KRaftEvidenceHasNewGap", node_id="1"}', value: 1}
          - {labels: '{alertname="KRaftNodeWritesNoRecords", node_id="2"}', value: 1}

  - name: a copy was deleted on 1, and Kafka's log is damaged on 2
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{node_id="1"}', values: 1+0x30}
      - {series: 'kraft_audit_collector_deleted_copies{node_id="1"}', values: 0+0x10 1+0x20}
      - {series: 'kraft_audit_collector_damaged_files{node_id="2"}', values: 0+0x10 1+0x20}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="KRaftEvidenceWasDeleted", node_id="1"}', value: 1}
          - {labels: '{alertname="KRaftLogIsDamaged", node_id="2"}', value: 1}

  - name: 1 never had a text log, 2 has lost it, and 3 had none only while its pod started
    interval: 1m
    input_series:
      - {series: 'kraft_audit_collector_up{node_id="1"}', values: 1+0x30}
      - {series: 'kraft_audit_collector_text_log{node_id="1"}', values: 0+0x30}
      - {series: 'kraft_audit_collector_text_log{node_id="2"}', values: 1+0x10 0+0x20}
      - {series: 'kraft_audit_collector_text_log{node_id="3"}', values: 1+0x25 0+0x5}
    promql_expr_test:
      - expr: *firing
        eval_time: 30m
        exp_samples:
          - {labels: '{alertname="KRaftCollectorHasNoTextLog", node_id="1"}', value: 1}
          - {labels: '{alertname="KRaftCollectorHasNoTextLog", node_id="2"}', value: 1}
