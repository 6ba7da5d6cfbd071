# Prometheus alert rules for a county's stations: name the file under rule_files. What each one asks of you is on the
# page /manual/watching of the manual.
groups:
  - name: hivemesh
    rules:
      - alert: HiveStationDown
        expr: up{job="hive"} == 0
        for: 2m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.instance }} does not answer. Look at its power and its link."}
      - alert: HiveStationsOutOfReach
        expr: hive_stations_known - hive_stations_alive > 0
        for: 5m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.station }} does not reach {{ $value }} of its stations. hive top lists them."}
      - alert: HiveNothingRecorded
        expr: hive_record_leader == 0
        for: 3m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.station }} reaches no leader. Alarms sound there; nothing is recorded before a majority of the voters is back."}
      - alert: HiveRecordBehind
        expr: min_over_time(hive_record_lag[10m]) > 0
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.station }} has been behind its cell's record for ten minutes."}
      - alert: HivePendingGrows
        expr: deriv(hive_pending_events[10m]) > 0 and min_over_time(hive_pending_events[10m]) > 0
        labels: {severity: page}
        annotations: {summary: "{{ $value | printf \"%.2g\" }} more events a second wait at {{ $labels.station }} to be recorded."}
      - alert: HiveDiskLow
        expr: hive_disk_level >= 1
        for: 1m
        labels: {severity: ticket}
        annotations: {summary: "The disk of {{ $labels.station }} is filling: level {{ $value }} of 3."}
      - alert: HiveDiskFails
        expr: increase(hive_disk_failed_writes_total[10m]) > 0
        labels: {severity: page}
        annotations: {summary: "Writes fail at {{ $labels.station }}. Replace its disk."}
      - alert: HiveCertificateEnds
        expr: hive_certificate_not_after_seconds - time() < 30 * 86400 unless hive_certificate_overdue == 0
        for: 1h
        labels: {severity: ticket}
        annotations: {summary: "A {{ $labels.use }} certificate at {{ $labels.station }} ends in {{ $value | humanizeDuration }}, or cannot be read. hive certs says who renews it."}
      - alert: HiveMessagesWait
        expr: min_over_time(hive_messages_waiting[10m]) > 0
        labels: {severity: ticket}
        annotations: {summary: "Messages have waited for ten minutes at {{ $labels.station }} to go out by {{ $labels.way }}."}
      - alert: HiveClockWrong
        expr: abs(hive_clock_skew_seconds) > 60
        for: 5m
        labels: {severity: ticket}
        annotations: {summary: "The clock of {{ $labels.station }} is {{ $value }} s off. Set it."}
  # These need only the centre's /metrics, read at its kiosk's address. Two centres that see the same trouble raise one alert.
  - name: hivemesh-stations
    rules:
      - alert: HiveCentreCutOff
        expr: hive_station_trouble{code="cut_off"}
        for: 2m
        labels: {severity: page}
        annotations: {summary: "{{ $labels.name }} reaches hardly any station. Check its own uplink."}
      - alert: HiveStationSilent
        expr: max by (of, name) (hive_station_trouble{code="silent"})
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.name }} is silent. Ask somebody there to check the plug and the router."}
      - alert: HiveKioskUnheard
        expr: max by (of, name) (hive_station_trouble{code=~"kiosk_down|kiosk_mute"})
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "The kiosk of {{ $labels.name }} is closed or mute, so alarms do not sound there."}
      - alert: HiveStationTrouble
        expr: max by (of, name, code) (hive_station_trouble{code!~"cut_off|silent|kiosk_down|kiosk_mute"})
        for: 10m
        labels: {severity: ticket}
        annotations: {summary: "{{ $labels.name }} has the trouble {{ $labels.code }}. The stations page says what to do."}
