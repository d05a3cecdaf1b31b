# Alerts on the metrics that kraft-collect.cron exports. They suit a collector with --follow, and one that runs daily.
groups:
  - name: kraft-collect
    rules:
      - alert: KRaftCollectorFails
        expr: kraft_audit_collector_up == 0
        for: 5m
        annotations:
          summary: "Collecting fails for node {{ $labels.node_id }}. Run: kraft-audit collect --status {{ $labels.folder }}"
      # After you retire a controller, silence this for a week. A folder has no node id until its first round.
      - alert: KRaftCollectorIsMissing
        expr: >
          (last_over_time(kraft_audit_collector_up{node_id!=""}[7d]) unless kraft_audit_collector_up)
          or absent(kraft_audit_collector_up)
        for: 5m
        annotations:
          summary: The status of a collector is no longer exported.
      # This also fires if the job that exports the status has stopped, and its last file is still read.
      - alert: KRaftEvidenceIsOld
        expr: time() - kraft_audit_collector_last_good_round_timestamp_seconds > kraft_audit_collector_max_age_seconds
        for: 5m
        annotations:
          summary: "The evidence of node {{ $labels.node_id }} is out of date."
      # A new pod has no server.log until Kafka has started. If a node logs only to its console on purpose, silence this for it.
      - alert: KRaftCollectorHasNoTextLog
        expr: kraft_audit_collector_text_log == 0
        for: 15m
        annotations:
          summary: "No server.log of node {{ $labels.node_id }} is collected, so an election can make the report INCOMPLETE."
          description: "For the reason and the next step, run: kraft-audit collect --status {{ $labels.folder }}"
      - alert: KRaftEvidenceHasNewGap
        expr: kraft_audit_collector_gaps > min_over_time(kraft_audit_collector_gaps[1d])
        annotations:
          summary: "The collector of node {{ $labels.node_id }} has missed records."
      - alert: KRaftEvidenceWasDeleted
        expr: kraft_audit_collector_deleted_copies > min_over_time(kraft_audit_collector_deleted_copies[1d])
        annotations:
          summary: "A collected copy of node {{ $labels.node_id }} was deleted. Restore it from a backup."
      - alert: KRaftLogIsDamaged
        expr: kraft_audit_collector_damaged_files > min_over_time(kraft_audit_collector_damaged_files[1d])
        annotations:
          summary: "The collector of node {{ $labels.node_id }} has found damage in Kafka's files."
      - alert: KRaftNodeWritesNoRecords
        expr: kraft_audit_collector_last_good_round_timestamp_seconds - kraft_audit_collector_newest_record_timestamp_seconds > 86400
        annotations:
          summary: "Node {{ $labels.node_id }} has had no new metadata record for a day."
