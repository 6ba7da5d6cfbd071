package notify

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"hivemesh/node/internal/host/config"
	"hivemesh/node/internal/host/monitor"
)

// Telephone numbers are accepted only in files that only the station can read. Errors say what
// to change.
func TestMistakesInTheContacts(t *testing.T) {
	path := filepath.Join(t.TempDir(), "contacts.yaml")
	write := func(text string, mode os.FileMode) {
		t.Helper()
		_ = os.Remove(path)
		if err := os.WriteFile(path, []byte(text), mode); err != nil {
			t.Fatal(err)
		}
	}
	write("people:\n  vol-gao: {sms: '+8613800138000'}\n", 0o644)
	if _, _, err := LoadContacts(path); err == nil || !strings.Contains(err.Error(), "0600") {
		t.Errorf("readable by all: %v", err)
	}
	write("people:\n  vol-gao: {sms: '110;AT'}\n  vol-xu: {sms: 138 0000 0000}\n  0110: {sms: 013612345670}\n", 0o600)
	c, wrong, err := LoadContacts(path)
	if err != nil || len(wrong) != 1 || strings.Contains(wrong[0].En, "110;AT") || !strings.Contains(wrong[0].En, "vol-gao") {
		t.Errorf("no number: %q %v", wrong, err)
	}
	if c["vol-gao"]["sms"] != "" || c["vol-xu"]["sms"] != "13800000000" || c["0110"]["sms"] != "013612345670" {
		t.Errorf("the others are %v", c)
	}
	write("people:\n  vol-gao: {sms: '+8613800138000', fax: 1}\n", 0o600)
	if _, _, err := LoadContacts(path); err == nil {
		t.Error("an unknown key was taken")
	}
	write("people:\n  vol-gao: {sms: '+8613800138000'}\n", 0o600)
	if c, _, err := LoadContacts(path); err != nil || c["vol-gao"]["sms"] == "" {
		t.Errorf("%v %v", c, err)
	}
	for what, c := range map[string]config.Notifiers{"a duty number that is none": {DutyNumber: "值班室"}, "nothing to reach them over": {Contacts: path}, "no secret": {Webhook: "https://x", Contacts: path}} {
		if c.Check() == nil {
			t.Errorf("%s was taken", what)
		}
	}
}

func contactsOf(t *testing.T, text string) config.Notifiers {
	t.Helper()
	path := filepath.Join(t.TempDir(), "contacts.yaml")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return config.Notifiers{Contacts: path}
}

// Texts once went to 138001380016001 and 1380013800, without a warning.
func TestAShortNumberIsLeftOffAContact(t *testing.T) {
	set := contactsOf(t, "people:\n  wang: {sms: \"13800138001(6001)\"}\n  zhao: {sms: 1380013800}\n")
	c, wrong, err := LoadContacts(set.Contacts)
	if err != nil || c["wang"]["sms"] != "13800138001" || c["zhao"]["sms"] != "" {
		t.Errorf("%v %v", c, err)
	}
	said := strings.ReplaceAll(strings.Join(monitor.English(wrong), "\n"), set.Contacts, "")
	if !strings.Contains(said, "wang.sms has more than one number") || !strings.Contains(said, "zhao.sms is not a telephone number") || strings.Contains(said, "138") {
		t.Errorf("the warnings must name both people and no number:\n%s", said)
	}
}

func TestAnEmptyFileOfContactsIsNamed(t *testing.T) {
	for _, text := range []string{"", "# 待填\n", "people:\n"} {
		if got := Check(contactsOf(t, text)); len(got) != 1 || !strings.Contains(got[0].En, "lists nobody") {
			t.Errorf("%q: %q", text, got)
		}
	}
}
