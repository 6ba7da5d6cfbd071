# One station. `hive init` and `hive join` write this file; every key has a default but dir.
# After a change, run hive config check, then hive reload. The log names the keys that need a restart.

# Where the station keeps its identity, its pending set and its copy of the record.
dir: ./county/xinzhuang

# Pages and API. With demo: true it must be a loopback address. With a certificate the port accepts both TLS and plain
# HTTP; other machines get by plain HTTP only what monitoring needs. By default 127.0.0.1:8080.
http: 127.0.0.1:8081

# How people open this station from other machines; /manual/https compares the ways. All of it is optional, and a
# demo uses none of it.
# # Its own name, without a path. Empty: the name in its certificate.
# url: https://xinzhuang.yongqing.example
# certificate:
#   # Both are reloaded when they change. Empty: a reverse proxy has the certificate, or the county issues one.
#   cert: /etc/hive/web.crt
#   key: /etc/hive/web.key
#   # Instead of cert and key: get and renew the certificate for url by ACME, and accept the authority's terms.
#   # letsencrypt, letsencrypt-staging, or the URL of a directory. Public port 443 or 80 must lead to the http port.
#   # acme: letsencrypt
#   # Optional: a contact; a file with the key id and HMAC key of an external account binding; a program that publishes
#   # a TXT record, where both ports are blocked.
#   # acme_email: it@yongqing.example
#   # acme_binding: /etc/hive/acme.binding
#   # acme_dns: /etc/hive/dns-hook
#   # At a post or centre: certificates for other stations, ID.crt and ID.key, which they fetch from it.
#   others: /etc/hive/stations
# # Every request to this address is trusted as the station's own kiosk, so it must be loopback, and no proxy may point
# # to it. Empty: 127.0.0.1:8070; none: this station has no kiosk.
# kiosk: 127.0.0.1:8070

# The mesh port, TCP and UDP, which other stations dial. By default 0.0.0.0:9080.
mesh: 127.0.0.1:9081

# Where other stations dial this one, if that is not the machine's own address: the name or public address of a router
# that forwards the mesh port. Without a port, that of mesh. A station that cannot be dialled needs nothing here: it
# links to relays by itself. See /manual/networks.
# advertise: hancun-post.yongqing.example:9080

# Mesh addresses of stations to contact first. Addresses learned later are kept on disk.
seeds:
  - 127.0.0.1:9080

# Sign-in without proof, for people of the county file. Only for a demo: loopback only.
demo: true

# lan or mixed: mixed is for metered or slow links between voters; elections take seconds then.
links: lan

# mains or battery: a station that survives a power cut is preferred as a voter.
power: mains

# Whether this station votes on its cell's record; hive reload applies a change. Empty: auto, or prefer in a demo.
#   auto    a post or centre may vote, any other station if an admin has named it on the stations page
#   prefer  it may vote at once, and is chosen before others; posts and centres still come before other stations
#   never   it is not made a voter, and gives up its vote where that is safe
# voter: auto

# The county file and the rules that a new county begins with. Empty: the shipped ones.
county: ""
rules: ""

# Ways to reach people whose page is closed; all are optional. /manual/bell says who is rung, when, and what they are told.
# An admin sets the budgets and duty_number on the stations page, under Settings. A key in this file wins over that.
# carriers:
#   # A modem with AT commands, for texts and calls: auto for the supported USB module that is plugged in, or its port in
#   # /dev/serial/by-id. Numbers come from the register. An admin can set sms and loudspeaker on the stations page.
#   sms: auto
#   # The county's budget for this modem, from midnight to midnight.
#   sms_per_day: 200
#   calls_per_day: 30
#   # The operator's limit on the SIM card's texts, in any 60 minutes and any 24 hours. A long text counts as one: set lower
#   # figures if the operator counts its parts. Unless it is set, card_per_day is 1000, or sms_per_day if that is higher.
#   card_per_hour: 200
#   card_per_day: 1000
#   # A warning's own budget: texts, and as many calls by the modem. /manual/warnings explains it.
#   per_warning: 600
#   # At a post or centre: its duty telephone, which its boxes text and call when an alarm reaches no post. It needs no modem
#   # here. The county records it for good, so give no person's number. At a box: another number, for this box alone.
#   duty_number: "0316 6620110"
#   # A PBX or voice gateway that makes many calls at once; only at police posts and centres. Put this station's address
#   # on the gateway's allow list.
#   sip:
#     gateway: 192.168.1.20        # required; add the port unless it is 5060
#     lines: 30                    # required: calls at once
#     calls_per_day: 300
#     per_warning: 3000
#     number: "03166620119"        # the line's own, with its area code
#     prefix: "9"                  # dialled before each number; by default nothing
#     login: hive                  # the account, if the gateway wants one
#     secret: /etc/hive/sip.secret # holds its password
#     register: true               # whether to register at the gateway; by default false
#     domain: pbx.example.org      # the account's SIP domain; by default the gateway's address
#     listen: 192.168.1.5:5062     # this station's address for SIP; by default port 5060
#   # Numbers that replace the register's; only at police posts and centres, readable by the station alone (0600).
#   # List each person at one station only, with webhook (a name that the receiver knows), sms (a number) or both.
#   #   people:
#   #     vol-gao: {sms: "+8613800000000"}
#   #     vol-xu: {webhook: pager-17, sms: "+8613800000001"}
#   contacts: /etc/hive/contacts.yaml
#   # An https address that receives each message as JSON, signed as Standard Webhooks define it, and a file with the
#   # secret: whsec_ and a key in base64. It gets those whom contacts sends there, and those whom no modem has texted.
#   # Requests also carry Hive-Signature: sha256= and the hexadecimal HMAC-SHA256 of Hive-Time, a full stop and the body.
#   webhook: https://sms.example.org/hive
#   webhook_secret: /etc/hive/webhook.secret
#   # Files with the address of a group's robot in 企业微信, 钉钉 or 飞书, and on a second line its signing secret.
#   robots: [/etc/hive/village-group.robot]
#   # A village's own loudspeaker: red alarms and red warnings only, never for a drill or for the police alone. The
#   # command gets a WAV file on its standard input.
#   loudspeaker: [aplay, -q]

# How buttons, sensors and cameras reach this station; both are off unless set. /manual/inputs explains them.
# An admin sets them on the stations page, under Settings. A key in this file wins over that.
# inputs:
#   # The site's MQTT broker, to which Zigbee2MQTT publishes: mqtt:// or mqtts://, with USER:PASSWORD@ if it wants them.
#   broker: mqtt://127.0.0.1:1883
#   # A fixed address on the station's own network, for cameras. It serves inputs and nothing else, in plain HTTP, so
#   # whoever can read that network's traffic can read their secrets. Never forward this port.
#   listen: 192.168.1.10:8071

# Web firewalls and gateways on other machines whose X-Forwarded-For is believed, for the log of access and for every limit
# by address. They must reach this station over https.
# trusted_proxies: [10.0.0.5, 10.0.1.0/28]

# Where a post or centre also sends its log of access; /manual/watching explains it.
# Each message follows its length (RFC 6587), so the collector needs rsyslog's imtcp or syslog-ng's source syslog().
# syslog-ng's network() joins the messages into one, and the station cannot tell.
# syslog:
#   # tls://HOST:PORT, or tcp://HOST:PORT without encryption.
#   to: tls://logs.yongqing.example:6514
#   # The authority of the collector's certificate; without it, those that this machine trusts.
#   ca: /etc/hive/syslog-ca.pem
#   # Only if the collector demands a certificate from senders.
#   cert: /etc/hive/syslog.pem
#   key: /etc/hive/syslog.key

# An encrypted backup every night; hive backup setup writes these keys, and /manual/backup explains them.
# backup:
#   # On another disk, or on another machine's share.
#   folder: /mnt/backup/hive
#   # Public keys of age. Each private key opens the backups alone, and belongs on no station.
#   recipients: [age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p]
#   # For how many days backups are kept.
#   keep: 14

# debug, info, warn or error; with json, as in "info json", each line is a JSON object
log: info
