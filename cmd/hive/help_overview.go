package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"hivemesh/alerts"
)

// commandGroup is a heading of hive --help, with the paths of its commands.
type commandGroup struct {
	title    alerts.Text
	commands []string
}

// tasks hold what a county's technician needs in a year. hive --help explains these, and only names the others.
var tasks = []commandGroup{
	{alerts.Text{Zh: "建县、装设备：", En: "Set up a county and its stations:"}, []string{"init", "people first-admin", "token", "join", "preparation"}},
	{alerts.Text{Zh: "查故障：", En: "Find a fault:"}, []string{"status", "config", "debug"}},
	{alerts.Text{Zh: "备份：", En: "Back up:"}, []string{"backup", "restore"}},
	{alerts.Text{Zh: "升级：", En: "Upgrade:"}, []string{"release", "drain", "downgrade"}},
	{alerts.Text{Zh: "站点撤掉、丢了或坏了：", En: "When a station is closed, stolen or dead:"}, []string{"leave", "expel", "recover"}},
}

var otherCommands = []commandGroup{
	{alerts.Text{Zh: "浏览器里也能办：", En: "Also in the browser:"},
		[]string{"people", "stations", "inputs", "rules", "territory", "map", "upgrade", "changes", "matters", "erase", "top", "login", "logout"}},
	{alerts.Text{Zh: "很少用到：", En: "Seldom needed:"}, []string{"serve", "reload", "certs", "keys", "cells", "authority", "audit", "version"}},
	{alerts.Text{Zh: "给开发者：", En: "For developers:"}, []string{"demo", "replay", "bench", "snapshot"}},
}

// overview answers hive --help.
func (h helpPrinter) overview(app *kong.Application) {
	fmt.Fprintln(h.out, say("用法：hive <命令>", "Usage: hive <command>"))
	h.prose(app.Help)
	for _, task := range tasks {
		var items []helpItem
		for _, path := range task.commands {
			items = append(items, helpItem{name: path, help: commandAt(app.Node, path).Help})
		}
		h.list(inLanguage(task.title), items)
	}
	for _, group := range otherCommands {
		fmt.Fprintln(h.out, "\n"+inLanguage(group.title))
		printWrapped(h.out, "  ", strings.Join(group.commands, ", "))
	}
	h.list(say("选项：", "Flags:"), []helpItem{{name: app.HelpFlag.String(), help: app.HelpFlag.Help}})
}

// commandAt returns the command with a path of tasks.
func commandAt(at *kong.Node, path string) *kong.Node {
	for name := range strings.FieldsSeq(path) {
		at = at.Children[slices.IndexFunc(at.Children, func(c *kong.Node) bool { return c.Name == name })]
	}
	return at
}
