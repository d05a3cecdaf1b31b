# Alerts on the metrics that kraft-collect.cron exports. They passed `promtool check rules`, but were not run in a server.
groups:
  - name: kraft-collect
    rules:
      - alert: KRaftCollectorFails
        expr: kraft_audit_collector_up == 0 or absent(kraft_audit_collector_up)
        for: 5m
      # This also fires if the job that exports the status has stopped.
      - alert: KRaftEvidenceIsOld
        expr: time() - kraft_audit_collector_last_good_round_timestamp_seconds > 600
