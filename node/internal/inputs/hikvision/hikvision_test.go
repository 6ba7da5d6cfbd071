package hikvision

import (
	"bytes"
	"io"
	"mime/multipart"
	"strings"
	"testing"

	"hivemesh/node/internal/inputs/signal"
)

// gbk is three characters in GBK. The last byte is a backslash in ASCII.
const gbk = "\x96\x7c\xe9\x54\x81\x5c"

func push(event, state, more string) string {
	return `<?xml version="1.0" encoding="UTF-8"?>` + "\r\n" + `<EventNotificationAlert version="2.0" xmlns="http://www.isapi.org/ver20/XMLSchema">` +
		more + "<eventType>" + event + "</eventType>\r\n<eventState>" + state + "</eventState></EventNotificationAlert>"
}

func pressed(port string) signal.Signal {
	return signal.Signal{Alarm: signal.Once, Noticed: "摄像机的报警输入" + port + "被触发"}
}

var (
	alive, covered = signal.Signal{}, signal.Signal{Tamper: signal.Once}
	press          = push("IO", "active", "<inputIOPortID>2</inputIOPortID>")
)

var messages = []struct {
	name, text string
	want       signal.Signal
	is         Kind
}{
	{name: "alarm input", text: press, want: pressed(" 2 "), is: Understood},
	{name: "at a recorder", text: push("io", " Active\n", "<dynInputIOPortID>301</dynInputIOPortID>"), want: pressed(" 301 "), is: Understood},
	{name: "a port that is no number", text: push("IO", "active", "<inputIOPortID>call 123</inputIOPortID>"), want: pressed(""), is: Understood},
	{name: "byte order mark", text: "\uFEFF" + press, want: pressed(" 2 "), is: Understood},
	{name: "unescaped ampersand", text: push("IO", "active", "<url>/p?a=1&b=2 & c</url>"), want: pressed(""), is: Understood},
	{name: "GBK", text: strings.Replace(push("IO", "active", "<channelName>"+gbk+"\x00</channelName>"), "UTF-8", "GB2312", 1), want: pressed(""), is: Understood},
	{name: "prefix", text: `<h:EventNotificationAlert xmlns:h="urn:x"><h:eventType>IO</h:eventType><h:eventState>active</h:eventState></h:EventNotificationAlert>`, want: pressed(""), is: Understood},
	{name: "released", text: push("IO", "inactive", ""), is: Understood},
	{name: "no state", text: push("IO", "", ""), is: Unreadable},
	{name: "heartbeat", text: push("videoloss", "inactive", ""), is: Understood},
	{name: "newer heartbeat", text: push("heartBeat", "active", ""), is: Understood},
	{name: "motion that names an input", text: push("VMD", "active", "<!-- <eventType>IO</eventType> --><Link><eventType>IO</eventType></Link>"), is: OtherEvent},
	{name: "covered", text: push("shelteralarm", "active", ""), want: covered, is: Understood},
	{name: "covered, other firmware", text: push("tamperdetection", "active", ""), want: covered, is: Understood},
	{name: "uncovered", text: push("shelteralarm", "inactive", ""), is: Understood},
	{name: "cut off", text: press[:len(press)-10], want: pressed(" 2 "), is: Understood},
	{name: "cut off in its state", text: press[:strings.Index(press, "</eventState>")], is: Unreadable},
	{name: "one of a recorder's cameras", text: push("IO", "active", "<inputIOPortID>1</inputIOPortID><dynInputIOPortID>301</dynInputIOPortID>"), want: pressed(" 1/301 "), is: Understood},
	{name: "another document", text: `<Status xmlns="http://www.hikvision.com/ver20/XMLSchema"/>`, is: Unreadable},
	{name: "JSON", text: `{"eventType":"IO","eventState":"active","inputIOPortID":1}`, want: pressed(" 1 "), is: Understood},
	{name: "JSON in GBK", text: `{"channelName":"` + gbk + `","eventType":"IO","eventState":"active"}`, want: pressed(""), is: Understood},
	{name: "wrapped JSON", text: `{"EventNotificationAlert":{"eventType":"IO","eventState":"active","inputIOPortID":"3"}}`, want: pressed(" 3 "), is: Understood},
	{name: "JSON heartbeat", text: `{"activePostCount":0,"eventType":"heartBeat"}`, is: Understood},
	{name: "JSON cut off", text: `{"activePostCount":1,"eventType":"IO","eventSta`, is: Unreadable},
	{name: "nothing", is: Foreign},
	{name: "other XML", text: `<alarm><eventType>IO</eventType></alarm>`, is: Foreign},
	{name: "a program's eventType", text: `{"eventType":"fire"}`, is: Foreign},
	{name: "a program that quotes a camera", text: `{"note":"<EventNotificationAlert>","from":{"eventType":"VMD","eventState":"active"}}`, is: Foreign},
}

func TestOnlyAnActiveAlarmInputIsAnAlarm(t *testing.T) {
	for _, c := range messages {
		if got, is := Parse([]byte(c.text)); got != c.want || is != c.is {
			t.Errorf("%s: %+v, of kind %d", c.name, got, is)
		}
	}
}

func part(header, content string) string { return "--b\r\n" + header + "\r\n\r\n" + content + "\r\n" }

const xmlPart, noteField, end = "Content-Type: application/xml", `Content-Disposition: form-data; name="note"`, "--b--\r\n"

var picture = part("Content-Type: image/jpeg", "\xff\xd8\xff"+strings.Repeat("x", 2*MaxMessage))

func TestMultipartBodies(t *testing.T) {
	for _, c := range []struct {
		name, body string
		want       signal.Signal
		form       bool
	}{
		{name: "picture first", body: picture + part(xmlPart, press) + end, want: pressed(" 2 ")},
		{name: "no last boundary", body: part(xmlPart, press), want: pressed(" 2 ")},
		{name: "after a heartbeat", body: part(xmlPart, push("videoloss", "inactive", "")) + part(xmlPart, press) + end, want: pressed(" 2 ")},
		{name: "covered", body: part(xmlPart, push("shelteralarm", "active", "")) + part(noteField, "x") + end, want: covered},
		{name: "JSON as a field", body: part(noteField, `{"eventType":"VMD","eventState":"active"}`) + end},
		{name: "only pictures", body: picture + picture + end},
		{name: "a picture without a type", body: part(noteField, "\xff\xd8\xff\xe0") + end},
		{name: "unreadable message", body: part(noteField, "x") + part(xmlPart, "???") + end},
		{name: "field cut off", body: "--b\r\n" + noteField + "\r\n\r\n{\"ipAddr"},
		{name: "no parts", body: "???"},
		{name: "a form with a photo", body: part(noteField, "x") + picture + end, form: true},
	} {
		if got, _, form := ReadParts(multipart.NewReader(strings.NewReader(c.body), "b")); got != c.want || (form != nil) != c.form {
			t.Errorf("%s: %+v, form %q", c.name, got, form)
		}
	}
}

func TestAnAlarmDoesNotWaitForItsPictures(t *testing.T) {
	body := strings.NewReader(part(xmlPart, press) + picture + end)
	if got, _, _ := ReadParts(multipart.NewReader(body, "b")); got.Alarm != signal.Once || body.Len() < MaxMessage {
		t.Errorf("%+v with %d bytes unread", got, body.Len())
	}
}

func FuzzPush(f *testing.F) {
	for _, c := range messages {
		f.Add([]byte(c.text))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		bare, is := Parse(b)
		inParts, _, form := ReadParts(multipart.NewReader(io.MultiReader(strings.NewReader("--b\r\n\r\n"), bytes.NewReader(b)), "b"))
		if bare != alive && is != Understood || inParts.Alarm != signal.Unsaid && form != nil {
			t.Fatalf("a signal of what is no camera's: %+v, %+v", bare, inParts)
		}
		mayBeActive := bytes.Contains(bytes.ToLower(b), []byte("active")) || bytes.ContainsAny(b, `&\!`) || bytes.Count(b, []byte("<")) > 6
		if bare != alive && !mayBeActive {
			t.Fatalf("%+v although nothing is active", bare)
		}
	})
}
