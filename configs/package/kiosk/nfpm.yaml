name: hive-kiosk
arch: all
version: ${VERSION}
version_schema: none
section: net
priority: optional
maintainer: HiveMesh <hive@example.invalid>
description: |
  Kiosk screen of a HiveMesh station
  Shows the station's kiosk full screen from boot, with sound and Chinese input,
  and with no way to a desktop. It takes over the machine's screen and locks
  every Chromium on the machine to the kiosk.
depends:
  - hive   # of any version, so that either package can go back alone
  - adduser
  - init-system-helpers (>= 1.54~)
  - udev
  - seatd
  - cage
  - xwayland
  - x11-utils
  - dbus
  - chromium
  - chromium-l10n
  - fonts-noto-cjk
  - alsa-utils
  - fcitx5
  - fcitx5-modules
  - fcitx5-pinyin
  - fcitx5-frontend-gtk3
  - onboard
  - at-spi2-core
  - gir1.2-atspi-2.0
  - dconf-cli
  - curl
  - iproute2
# A new dependency would stop upgrades over the mesh, which fetch nothing.
recommends:
  - speech-dispatcher   # to read the screen aloud
  - speech-dispatcher-espeak-ng
  - wlr-randr           # for ROTATION
contents:
  - {src: configs/package/kiosk/start, dst: /usr/lib/hive-kiosk/start, file_info: {mode: 0755}}
  - {src: configs/package/kiosk/session, dst: /usr/lib/hive-kiosk/session, file_info: {mode: 0755}}
  - {src: configs/package/kiosk/waiting.html, dst: /usr/share/hive-kiosk/waiting.html, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/settings.ini, dst: /usr/share/hive-kiosk/settings/settings.ini, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/fcitx5/profile, dst: /usr/share/hive-kiosk/fcitx5/profile, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/fcitx5/config, dst: /usr/share/hive-kiosk/fcitx5/config, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/fcitx5/conf/classicui.conf, dst: /usr/share/hive-kiosk/fcitx5/conf/classicui.conf, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/fcitx5/conf/pinyin.conf, dst: /usr/share/hive-kiosk/fcitx5/conf/pinyin.conf, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/keyboard.onboard, dst: /usr/share/hive-kiosk/keyboard.onboard, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/keyboard.svg, dst: /usr/share/hive-kiosk/keyboard.svg, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/policy.json, dst: /usr/share/hive-kiosk/policy.json, file_info: {mode: 0644}}
  # A link, not a conffile: removing the package must free Chromium again.
  - {src: /usr/share/hive-kiosk/policy.json, dst: /etc/chromium/policies/managed/hive-kiosk.json, type: symlink}
  - {src: configs/package/kiosk/hive-kiosk.service, dst: /lib/systemd/system/hive-kiosk.service, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/logind.conf, dst: /usr/lib/systemd/logind.conf.d/hive-kiosk.conf, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/sleep.conf, dst: /usr/lib/systemd/sleep.conf.d/hive-kiosk.conf, file_info: {mode: 0644}}
  - {src: configs/package/kiosk/sysctl.conf, dst: /usr/lib/sysctl.d/60-hive-kiosk.conf, file_info: {mode: 0644}}
  - {src: hive, dst: /usr/share/doc/hive-kiosk, type: symlink}
scripts:
  postinstall: configs/package/kiosk/postinst
  preremove: configs/package/kiosk/prerm
  postremove: configs/package/kiosk/postrm
deb:
  fields:
    Source: hive
  triggers:
    interest_noawait: [/usr/lib/chromium]
