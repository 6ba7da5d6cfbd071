package main

import (
	"fmt"
	"runtime"

	"hivemesh/node"
)

type versionCmd struct{ jsonFlag }

func (c versionCmd) Run(to console) error {
	v := struct {
		Version string `json:"version"`
		Source  string `json:"source"`
		Go      string `json:"go"`
		System  string `json:"system"`
	}{node.Version(), node.Source(), runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH}
	return c.print(to, v, func() {
		fmt.Fprintf(to.out, "hive %s, %s, %s\n", v.Version, v.Go, v.System)
		if v.Source != v.Version {
			fmt.Fprintf(to.out, "source: %s\n", v.Source)
		}
	})
}
