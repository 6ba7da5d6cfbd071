# promtool test rules runs the shipped alert rules against these series, which have one value a minute.
rule_files: [../../configs/package/alerts.yaml]
tests:
  - name: a station that stays away keeps its alert
    interval: 1m
    input_series:
      - {series: 'hive_stations_known{station="post"}', values: 5x200}
      - {series: 'hive_stations_alive{station="post"}', values: 5x10 4x190}
    alert_rule_test:
      - {eval_time: 9m, alertname: HiveStationsOutOfReach}
      - eval_time: 180m
        alertname: HiveStationsOutOfReach
        exp_alerts:
          - exp_labels: {station: post, severity: page}
            exp_annotations: {summary: post does not reach 1 of its stations. hive top lists them.}
  - name: the text has the growth of what is pending, not its size
    interval: 1m
    input_series:
      - {series: 'hive_pending_events{station="post"}', values: 500+1x30}
    alert_rule_test:
      - eval_time: 20m
        alertname: HivePendingGrows
        exp_alerts:
          - exp_labels: {station: post, severity: page}
            exp_annotations: {summary: 0.017 more events a second wait at post to be recorded.}
  - name: a short-lived certificate is no trouble until its renewal is overdue
    interval: 1m
    input_series:
      - {series: 'hive_certificate_not_after_seconds{station="post",use="web"}', values: 871200x200}
      - {series: 'hive_certificate_overdue{station="post",use="web"}', values: 0x50 1x150}
    alert_rule_test:
      - {eval_time: 100m, alertname: HiveCertificateEnds}
      - eval_time: 120m
        alertname: HiveCertificateEnds
        exp_alerts:
          - exp_labels: {station: post, use: web, severity: ticket}
            exp_annotations: {summary: "A web certificate at post ends in 10d 0h 0m 0s, or cannot be read. hive certs says who renews it."}
  - name: each trouble raises one alert, however many centres see it
    interval: 1m
    input_series:
      - {series: 'hive_station_trouble{station="centre",of="a",name="A",code="silent"}', values: 1x30}
      - {series: 'hive_station_trouble{station="second",of="a",name="A",code="silent"}', values: 1x30}
      - {series: 'hive_station_trouble{station="centre",of="b",name="B",code="kiosk_mute"}', values: 1x30}
      - {series: 'hive_station_trouble{station="centre",of="b",name="B",code="modem_fails"}', values: 1x30}
      - {series: 'hive_station_trouble{station="post",of="post",name="P",code="cut_off"}', values: 1x30}
    alert_rule_test:
      - {eval_time: 5m, alertname: HiveStationSilent}
      - eval_time: 15m
        alertname: HiveStationSilent
        exp_alerts:
          - exp_labels: {of: a, name: A, severity: ticket}
            exp_annotations: {summary: A is silent. Ask somebody there to check the plug and the router.}
      - eval_time: 15m
        alertname: HiveKioskUnheard
        exp_alerts:
          - exp_labels: {of: b, name: B, severity: ticket}
            exp_annotations: {summary: "The kiosk of B is closed or mute, so alarms do not sound there."}
      - eval_time: 15m
        alertname: HiveStationTrouble
        exp_alerts:
          - exp_labels: {of: b, name: B, code: modem_fails, severity: ticket}
            exp_annotations: {summary: B has the trouble modem_fails. The stations page says what to do.}
      - eval_time: 15m
        alertname: HiveCentreCutOff
        exp_alerts:
          - exp_labels: {station: post, of: post, name: P, code: cut_off, severity: page}
            exp_annotations: {summary: P reaches hardly any station. Check its own uplink.}
