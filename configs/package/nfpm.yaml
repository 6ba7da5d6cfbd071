name: hive
arch: ${ARCH}
version: ${VERSION}
version_schema: none   # exactly what the program reports
section: net
priority: optional
maintainer: HiveMesh <hive@example.invalid>
description: |
  Alert network of a county
  One station: a kiosk raises an alert, and everybody near enough to help hears
  it at once, also when links are down.
depends: [adduser]
recommends:
  - ca-certificates       # for ACME and webhooks
  - dpkg-repack           # the installer's way back; without it, upgrades over the mesh are refused
  - unattended-upgrades   # Debian's security updates
deb:
  fields:
    Hive-Format: "16"   # alerts.FormatCurrent
contents:
  - {src: "${BUILT}/hive", dst: /usr/bin/hive, file_info: {mode: 0755}, expand: true}
  - {src: "${BUILT}/hive.1.gz", dst: /usr/share/man/man1/hive.1.gz, file_info: {mode: 0644}, expand: true}
  - {src: configs/package/completion, dst: /usr/share/bash-completion/completions/hive, file_info: {mode: 0644}}
  - {src: configs/package/hive.service, dst: /lib/systemd/system/hive.service, file_info: {mode: 0644}}
  - {src: "${BUILT}/hive-install", dst: /usr/lib/hive/hive-install, file_info: {mode: 0755}, expand: true}
  - {src: configs/package/hive-install.path, dst: /lib/systemd/system/hive-install.path, file_info: {mode: 0644}}
  - {src: configs/package/hive-install.service, dst: /lib/systemd/system/hive-install.service, file_info: {mode: 0644}}
  - {src: configs/package/hive-reboot.socket, dst: /lib/systemd/system/hive-reboot.socket, file_info: {mode: 0644}}
  - {src: configs/package/hive-reboot.service, dst: /lib/systemd/system/hive-reboot.service, file_info: {mode: 0644}}
  - {src: configs/package/apt.conf, dst: /etc/apt/apt.conf.d/52hive, type: config, file_info: {mode: 0644}}
  - {src: configs/station.yaml, dst: /usr/share/doc/hive/station.yaml, file_info: {mode: 0644}}
  - {src: configs/package/alerts.yaml, dst: /usr/share/doc/hive/alerts.yaml, file_info: {mode: 0644}}
  - {src: configs/package/dashboard.json, dst: /usr/share/doc/hive/dashboard.json, file_info: {mode: 0644}}
  - {src: "${BUILT}/copyright", dst: /usr/share/doc/hive/copyright, file_info: {mode: 0644}, expand: true}
  - {src: "${BUILT}/libraries.gz", dst: /usr/share/doc/hive/libraries.gz, file_info: {mode: 0644}, expand: true}
  - {src: "${BUILT}/changelog.gz", dst: /usr/share/doc/hive/changelog.gz, file_info: {mode: 0644}, expand: true}
  - {src: configs/package/lintian, dst: /usr/share/lintian/overrides/hive, file_info: {mode: 0644}}
  - {dst: /etc/hive, type: dir, file_info: {mode: 0755}}
scripts:
  preinstall: configs/package/preinst
  postinstall: configs/package/postinst
  preremove: configs/package/prerm
  postremove: configs/package/postrm
