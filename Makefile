# make alone lists the targets.

STATICCHECK = honnef.co/go/tools/cmd/staticcheck@v0.8.2
GOTESTSUM   = bin/gotestsum/v1.13.0/gotestsum
# Every target compiles as the packages are compiled, so that one build of the dependencies serves all. Without cgo: see relaxTimers.
export CGO_ENABLED = 0
export GOFLAGS := $(shell go env GOFLAGS) -trimpath
# What git knows or would add: gofmt walks into node_modules otherwise.
GO_FILES    = $(shell git ls-files -co --exclude-standard '*.go')
# Other people's programs that the tests run.
PEERS       = mosquitto rsyslogd sipp kamailio baresip

.DEFAULT_GOAL := help
.PHONY: help run build ui pictures test test-all test-long changed browser firefox oathtool $(PEERS) check package install fuzz bench sim month scale chaos nat county boxes examples chaos-program mutants clean

help: ## list the targets
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | sed -E 's/:.*## /\t/' | expand -t 12

run: build ## build everything and run the demo county on this machine
	bin/hive demo

build: ui ## build bin/hive with its screens
	GOGC=400 go build -buildvcs=auto -o bin/hive ./cmd/hive

ui: ui/node_modules/.package-lock.json ## build the screens into ui/dist/app
	cd ui && npm run --silent build

pictures: build browser ## make the manual's pictures of the screens anew, in ui/manual; the next build includes them
	cd ui && $(IN_MEMORY) node scripts/pictures.js

# npm ci runs again only when the lock file changed.
ui/node_modules/.package-lock.json: ui/package-lock.json
	cd ui && npm ci --no-fund --no-audit
	@touch $@

# Stations under test sync their disks thousands of times: they lie in memory if that has room and may hold programs.
# t.TempDir prefers GOTMPDIR to TMPDIR.
IN_MEMORY = $(shell grep -qs ' /dev/shm .*noexec' /proc/mounts || df -Pk /dev/shm 2>/dev/null | awk 'NR == 2 && $$4 > 4000000 {print "TMPDIR=/dev/shm GOTMPDIR=/dev/shm"}')
# make check runs vet. Many tests wait for the real clock, so four packages run at a time. Each test's time is in the JSON file.
# nopages leaves screens and manual out of the stations, so that a change there does not void go's cached results.
# The longest packages start first.
GO_TESTS = ./node ./cmd/hive ./cluster/record ./...
go-test = $(IN_MEMORY) GOGC=400 $(GOTESTSUM) --format pkgname --format-hide-empty-pkg $(1) -- -vet=off -tags nopages -p 4 -timeout 40m $(2) $(GO_TESTS)
QUICK_GO = $(call go-test,--hide-summary skipped --jsonfile bin/go-quick.json,-short)
JOURNEYS = cd ui && $(IN_MEMORY) node e2e/run.js

test: build browser $(GOTESTSUM) ## the quick tier: every Go package with -short, the screens' units, seven journeys in a browser; ten minutes
	$(QUICK_GO)
	cd ui && npm run --silent test
	$(JOURNEYS) --quick
	@awk -f .ci/quick-tier.awk bin/go-quick.json

test-all: test-long ## every test
	cd ui && npm run --silent test
	$(JOURNEYS) --quick

test-long: build browser firefox oathtool $(PEERS) $(GOTESTSUM) ## the long tier: every Go test in full, and the browser tests that make test leaves out
	HIVE_TEST_NEEDS_MOSQUITTO=1 HIVE_TEST_NEEDS_RSYSLOG=1 HIVE_TEST_NEEDS_SIP=1 $(call go-test,--jsonfile bin/go-tests.json)
	$(JOURNEYS) --long

# Go's cache of results leaves out the packages that a change cannot affect.
SINCE ?= HEAD
changed: ui/node_modules/.package-lock.json $(GOTESTSUM) ## while you work: the quick Go tests, and the screens' units for what changed since the last commit, or since SINCE=main
	$(QUICK_GO)
	cd ui && npx --no-install vitest run --changed $(SINCE) --passWithNoTests

$(GOTESTSUM):
	GOGC=400 GOBIN=$(CURDIR)/$(@D) go install gotest.tools/gotestsum@$(notdir $(@D))

# Debian's headless Chromium, a Chinese font, and what makes and trusts the certificates of a county: nothing is downloaded by the
# browser tests themselves.
browser:
	@if command -v chromium-headless-shell >/dev/null && command -v certutil >/dev/null && command -v openssl >/dev/null && fc-list 2>/dev/null | grep -qi cjk; then exit 0; fi; \
	if [ "$$(id -u)" != 0 ]; then echo "the browser tests need Chromium, a Chinese font, certutil and openssl: apt-get install chromium-headless-shell fonts-noto-cjk libnss3-tools openssl" >&2; exit 1; fi; \
	apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq chromium-headless-shell fontconfig fonts-noto-cjk libnss3-tools openssl >/dev/null

# One browser test runs in Debian's Firefox.
firefox:
	@if command -v firefox-esr >/dev/null; then exit 0; fi; \
	if [ "$$(id -u)" != 0 ]; then echo "a browser test needs: apt-get install firefox-esr" >&2; exit 1; fi; \
	apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends firefox-esr >/dev/null

# Debian's oathtool stands for an authenticator app in the tests of the second factor.
oathtool:
	@if command -v oathtool >/dev/null; then exit 0; fi; \
	if [ "$$(id -u)" != 0 ]; then echo "the tests of the second factor need: apt-get install oathtool" >&2; exit 1; fi; \
	apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends oathtool >/dev/null

# Debian's MQTT broker for the tests of inputs, its syslog server for those of the log of access, and three SIP programs for those of
# the telephone line. Each is taken out of its packages, with the libraries that a small system lacks, since installing it may start a
# server. The tests look in bin, then on the PATH.
INSTALLED = PATH="$$PATH:/usr/sbin" command -v $@
mosquitto: DEBS = mosquitto
rsyslogd: DEBS = rsyslog rsyslog-gnutls
rsyslogd: INSTALLED = ls /usr/lib/*/rsyslog/lmnsd_gtls.so
sipp: DEBS = sip-tester
kamailio: DEBS = kamailio
baresip: DEBS = baresip-core
$(PEERS):
	@if [ -x bin/$@/$@ ] || $(INSTALLED) >/dev/null 2>&1; then exit 0; fi; \
	if [ "$$(id -u)" != 0 ]; then echo "the tests need $@: apt-get install $(DEBS)" >&2; exit 1; fi; \
	set -e; apt-get update -qq; rm -rf bin/$@; mkdir -p bin/$@; cd bin/$@; \
	apt-get download -qq -o APT::Sandbox::User=root $$(apt-get install -s --reinstall --no-install-recommends $(DEBS) | awk '$$1 == "Inst" {print $$2}'); \
	for deb in *.deb; do dpkg-deb -x $$deb .; rm $$deb; done; \
	printf '%s\n' '#!/bin/sh' 'at=$$(dirname "$$0")' 'LD_LIBRARY_PATH=$$(printf %s: "$$at"/usr/lib/*-linux-* "$$at"/usr/lib/*-linux-*/$@ "$$at"/lib/*-linux-*)$$at exec "$$at"/usr/*bin/$@ "$$@"' >$@; \
	chmod +x $@

check: ui ## what a contributor runs before a commit: format, vet, staticcheck, types, lint, the order of imports, unused code, words and styles, and that the patches of make mutants apply
	@bad="$$(gofmt -l $(GO_FILES))"; test -z "$$bad" || { echo "not gofmt-ed:"; echo "$$bad"; exit 1; }
	GOGC=400 go vet ./...
	GOGC=400 go run $(STATICCHECK) ./...
	go test -vet=off -tags nopages ./node/internal/harness/layout ./node/sim/mutants
	cd ui && npm run --silent check
	cd ui && npm run --silent lint
	cd ui && npm run --silent unused

# Two builds of one commit give the same bytes. A release is made with its own VERSION=1.2.3; between releases the commit's time is the last digit.
# Package and program report the same one.
VERSION  = 0.0.$(shell git log -1 --format=%ct)
NFPM     = github.com/goreleaser/nfpm/v2/cmd/nfpm@v2.48.0
PACKAGES = bin/packages
ARCHS    = amd64 arm64
package: ui ## .deb and .tar.gz for amd64 and arm64, and the kiosk's .deb, into bin/packages
	@echo '$(VERSION)' | grep -Eqx '[0-9]+(\.[0-9]+){2}(~[a-z0-9.]+)?' || { echo "VERSION=$(VERSION): write it as 1.2.3, or as 1.2.3~rc1 for a candidate" >&2; exit 1; }
	@rm -rf $(PACKAGES) && mkdir -p $(PACKAGES)
	@for arch in $(ARCHS); do \
		at=$(PACKAGES)/hive-$(VERSION)-linux-$$arch; mkdir -p $$at && \
		GOARCH=$$arch go build -buildvcs=auto -ldflags '-s -w -X hivemesh/node.packagedVersion=$(VERSION)' -o $$at/hive ./cmd/hive && \
		GOARCH=$$arch go build -ldflags '-s -w' -o $$at/hive-install ./cmd/hive-install && \
		cp configs/station.yaml configs/package/hive.service configs/package/completion configs/package/alerts.yaml configs/package/dashboard.json $$at/ && \
		go run -ldflags '-s -w' ./cmd/hive man >$$at/hive.1 && gzip -9n $$at/hive.1 && \
		configs/package/documents $(VERSION) $$at && \
		SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) ARCH=$$arch VERSION=$(VERSION) BUILT=$$at \
			go run $(NFPM) package -f configs/package/nfpm.yaml -p deb -t $(PACKAGES)/ && \
		rm $$at/hive-install && \
		tar -C $(PACKAGES) --sort=name --owner=0 --group=0 --numeric-owner --mtime=@$$(git log -1 --format=%ct) -czf $$at.tar.gz $$(basename $$at) && \
		rm -r $$at || exit 1; \
	done
	@SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) VERSION=$(VERSION) go run $(NFPM) package -f configs/package/kiosk/nfpm.yaml -p deb -t $(PACKAGES)/
	@ls -l $(PACKAGES)

# Delete bin/image/debian.tar to fetch Debian anew, with its latest updates.
IMAGE = bin/image/hive-box-$(VERSION)-amd64.img
IMAGE_TOOLS = mmdebstrap fdisk e2fsprogs dosfstools mtools xz-utils
.PHONY: image image-test image-tools
image: bin/image/debian.tar ui ## the disk image of a village box, into bin/image (root, Debian 12 or 13 on amd64)
	@$(MAKE) --silent --old-file=ui package ARCHS=amd64 PACKAGES=bin/image/packages >/dev/null
	go build -ldflags '-s -w' -o bin/image/packages/ ./cmd/hive-firstboot
	configs/image/build $< bin/image/packages $(IMAGE)
	xz --force --threads=0 -1 $(IMAGE)
	@ls -l $(IMAGE).xz

image-test: IMAGE_TOOLS += qemu-system-x86 ovmf tesseract-ocr tesseract-ocr-chi-sim netpbm socat jq curl openssh-client iproute2
image-test: image build ## boot the image in QEMU: a mistake on its screen, pairing, an alert, a power cut, later settings, a restart
	$(IN_MEMORY) timeout --kill-after 10s 45m configs/image/test $(IMAGE).xz bin/hive bin/image/test

bin/image/debian.tar: configs/image/debian configs/image/packages configs/package/kiosk/nfpm.yaml | image-tools
	@mkdir -p $(@D)
	configs/image/debian $@

image-tools:
	@[ "$$(id -u) $$(dpkg --print-architecture)" = "0 amd64" ] && grep -qs '^1[23]\.' /etc/debian_version || { echo "the image is made as root, on Debian 12 or 13 for amd64" >&2; exit 1; }
	@dpkg -s $(IMAGE_TOOLS) >/dev/null 2>&1 || { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $(IMAGE_TOOLS) >/dev/null; }

PREFIX = /usr/local
install: build ## install what was built under PREFIX, with DESTDIR before it; the package does more
	install -D -m 0755 bin/hive $(DESTDIR)$(PREFIX)/bin/hive
	install -D -m 0644 configs/station.yaml $(DESTDIR)$(PREFIX)/share/doc/hive/station.yaml
	install -D -m 0644 configs/package/completion $(DESTDIR)$(PREFIX)/share/bash-completion/completions/hive
	install -d $(DESTDIR)$(PREFIX)/share/man/man1 && bin/hive man >$(DESTDIR)$(PREFIX)/share/man/man1/hive.1

# What fuzzing finds is kept by go test itself under the package's testdata/fuzz, and from then on is one of its
# tests. That the time was over before the first input was through is none. Each package is linked once for all its targets.
TIME = 10s
fuzz: ## fuzz every decoder there is, each for TIME (10s), two at a time; FUZZED="alerts cluster/wire" picks packages
	@found="$$(grep -HEo '^func Fuzz[A-Za-z0-9]*' $(if $(FUZZED),$(FUZZED:%=%/*_test.go),$(filter %_test.go,$(GO_FILES))))" || { echo "no fuzz targets found" >&2; exit 1; }; \
	for dir in $$(echo "$$found" | sed 's,/[^/]*$$,,' | sort -u); do \
		GOGC=400 go test -c -vet=off -fuzz . -ldflags '-s -w' -o bin/fuzz/$$dir/test ./$$dir || exit 1; \
	done; \
	echo "$$found" | sort | sed 's,/[^/]*:func , ,' | $(IN_MEMORY) GOGC=400 xargs -P 2 -L 1 sh -c ' \
		said="$$(cd $$0 && "$(CURDIR)/bin/fuzz/$$0/test" -test.run "^$$" -test.fuzz "^$$1$$" -test.fuzztime $(TIME) -test.fuzzminimizetime 100x \
			-test.parallel 1 -test.paniconexit0 -test.fuzzcachedir "$$(go env GOCACHE)/fuzz/hivemesh/$$0" 2>&1)" || \
			echo "$$said" | grep -q "^ *context deadline exceeded" || { echo "$$said"; exit 255; }; \
		echo "$$0 $$1: $$(echo "$$said" | grep -o "execs: [0-9]*" | tail -1)"'

# The peer that the stations are measured against.
NATS = github.com/nats-io/nats-server/v2@v2.15.4
bench: build ## measure three stations beside the raw limits of this machine and beside NATS; 20 minutes
	GOBIN=$(CURDIR)/bin go install $(NATS)
	bin/hive bench --nats bin/nats-server

SEEDS ?= 300
SEED  ?= 1
sim: ## let SEEDS counties live through their faults in virtual time, from SEED on, and check each; FAULTS=weather leaves out what people do to the county, ALIKE=1 the wrong clocks and own links
	$(IN_MEMORY) GOGC=400 go test -vet=off -tags nopages ./node/sim -run 'TestCounty$$' -v -count=1 -timeout 0 -seeds $(SEEDS) -seed $(SEED) $(if $(FAULTS),-faults $(FAULTS)) $(if $(ALIKE),-alike)

month: ## play the scripted month of a township in virtual time: twice, and once with links cut and leaders killed
	go test ./node/month -run 'TestTheMonth$$' -count=1 -timeout 0 -month -v

STATIONS ?= 200
LOSS     ?= 0
scale: ## a county of STATIONS stations in virtual time: what grows; LOSS=0.33 loses a third of the packets, NAT=1 puts them behind two relays
	go test ./node/sim -run 'TestScale$(if $(NAT),BehindNAT)$$' -v -count=1 -timeout 0 -stations $(STATIONS) -loss $(LOSS)

MINUTES ?= 5
CHAOS_TOOLS = ip:iproute2 nft:nftables tc:iproute2 strace:strace

mutants: ## plant known bugs one by one and fail unless the harness finds each; LIST=1 names them, ONLY=a,b picks
	@GOGC=400 go run ./node/sim/mutants $(if $(LIST),-list) $(if $(ONLY),-only $(ONLY))

chaos: chaos-program ## real processes under faults, in network namespaces (root): make chaos MINUTES=60
	bin/chaos run --minutes $(MINUTES) $(CHAOS)

nat: chaos-program ## a real county behind NAT routers (root), from its first admin to links that die; about a minute
	bin/chaos nat

county: chaos-program ## three posts and many boxes as real processes (root): an import, a dead relay, a power cut: make county VILLAGES=100
	$(IN_MEMORY) bin/chaos county $(if $(VILLAGES),--boxes $(VILLAGES))

.PHONY: traffic
traffic: chaos-program ## what idle boxes and voters send and receive, by purpose (root); seven minutes: make traffic TRAFFIC="--routed --boxes 40"
	$(IN_MEMORY) bin/chaos traffic $(TRAFFIC)

# The machines run the Debian that this one runs, from the mirror that apt uses here. Delete debian.tar to fetch it anew.
BOXES = bin/boxes
boxes examples: CHAOS_TOOLS += systemd-nspawn:systemd-container mmdebstrap:mmdebstrap
boxes: chaos-program package-1.0.0 package-1.1.0 ## a technician's year on Debian machines with systemd (root): wrong, dead and stolen boxes, upgrades, a lost centre; six minutes
	$(on-machines)

examples: chaos-program package-1.0.0 package-1.2.0 ## run the manual's shell examples on such machines (root, amd64); three minutes
	$(if $(filter amd64,$(shell go env GOARCH)),$(on-machines),@echo "examples: skipped, since they name the packages for amd64")

# The packages of a version that exists only in tests, for this machine's processor.
package-1.0.0 package-1.1.0 package-1.2.0: package-%: ui
	@$(MAKE) --silent --old-file=ui package VERSION=$* ARCHS=$$(go env GOARCH) PACKAGES=$(BOXES)/$* >/dev/null

# Makes Debian, and runs the command of chaos that has the target's name.
define on-machines
	@if [ "$$(id -u)" != 0 ] || ! unshare --mount --net --pid --fork true; then echo "$@: skipped, since it needs root and namespaces"; exit; fi; \
	set -e; . /etc/os-release; mkdir -p $(BOXES); \
	if [ ! -e $(BOXES)/debian.tar ]; then \
		mirror() { apt-get indextargets --format '$$(REPO_URI)' "Codename: $$VERSION_CODENAME" 'Identifier: Packages' | head -n 1; }; \
		[ -n "$$(mirror)" ] || apt-get update -qq; \
		mmdebstrap --quiet --variant=apt --include=systemd-sysv,dbus,adduser,dpkg-repack,age,minisign,curl $$VERSION_CODENAME $(BOXES)/new.tar "$$(mirror)"; \
		mv $(BOXES)/new.tar $(BOXES)/debian.tar; \
	fi; \
	bin/chaos $@ $(BOXES)
endef

# The emulator is taken out of its package, since installing that registers it with the kernel for all programs.
QEMU = bin/arm/usr/bin/qemu-aarch64-static
.PHONY: arm
arm: $(QEMU) ## an emulated arm64 station joins two native ones, and the rules give the same digits there; the first build takes minutes
	GOARCH=arm64 GOGC=400 go build -tags nopages -o bin/arm/hive ./cmd/hive
	@printf '%s\n' '#!/bin/sh' 'exec "$(CURDIR)/$(QEMU)" "$(CURDIR)/bin/arm/hive" "$$@"' >bin/arm/emulated && chmod +x bin/arm/emulated
	GOARCH=arm64 go test -vet=off -exec "$(CURDIR)/$(QEMU)" -run OnEveryProcessor ./alerts
	go test -vet=off -tags nopages ./cmd/hive -run TestARM -count=1 -v -arm64-hive "$(CURDIR)/bin/arm/emulated"

$(QEMU):
	@set -e; [ "$$(id -u)" != 0 ] || apt-get update -qq; rm -rf bin/arm; mkdir -p bin/arm; cd bin/arm; \
	apt-get download -qq -o APT::Sandbox::User=root qemu-user-static; \
	dpkg-deb --fsys-tarfile *.deb | tar -xm ./usr/bin/$(@F); rm *.deb

chaos-program: build
	@missing=""; for t in $(CHAOS_TOOLS); do command -v "$${t%%:*}" >/dev/null || missing="$$missing $${t##*:}"; done; \
	if [ -n "$$missing" ] && [ "$$(id -u)" = 0 ]; then apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends $$missing >/dev/null; fi
	go build -o bin/chaos ./cmd/chaos

clean: ## remove what was built; a county's data stays
	rm -rf bin ui/dist/app ui/node_modules ui/e2e/shots
