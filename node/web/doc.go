// Package web serves a station's HTTP API, pages and websockets. Station says what it needs of the station; it never
// imports cluster.
//
// Each subject has a small server, such as photoServer, which holds the parts of the station that it uses and registers its own
// routes. To add a route, add a handler to its server and a line to that server's routes. New lists the servers.
//
// The rule to keep: alerts.Redact decides what a person may see, for every response and every frame. Nothing about an
// incident leaves this package without it.
package web
