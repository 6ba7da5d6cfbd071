package basemap

import (
	"hivemesh/alerts"
	"hivemesh/node/internal/formats/geofile"
)

// garbledShare is the share of garbled names, one in so many, from which on a file is refused. Fewer are slips in its data.
const garbledShare = 5

// nameCheck counts the names of one file that a conversion with the wrong encoding has spoilt.
type nameCheck struct {
	names, garbled int
	first, meant   string
}

func (n *nameCheck) add(name string) {
	if name == "" {
		return
	}
	n.names++
	if meant, is := geofile.Garbled(name); is {
		if n.garbled++; n.garbled == 1 {
			n.first, n.meant = name, meant
		}
	}
}

// addFeature checks a feature's name. If it seems to have none, the name of the property may itself be garbled.
func (n *nameCheck) addFeature(name string, properties map[string]any) {
	if name != "" {
		n.add(name)
		return
	}
	for key := range properties {
		if _, is := geofile.Garbled(key); is && (name == "" || key < name) {
			name = key
		}
	}
	n.add(name)
}

// verdict returns an error if the file is garbled, and a warning if some of its names are.
func (n *nameCheck) verdict() (warning *alerts.Text, err error) {
	switch {
	case n.garbled == 0:
		return nil, nil
	case n.garbled*garbledShare < n.names:
		return new(alerts.Textf("有 %d 个名称是乱码，如 %q，会照样显示在图上", "%d names are garbled, such as %q, and would be shown so", n.garbled, n.first)), nil
	case n.meant == "":
		return nil, alerts.Mistakef("名称是乱码，如 %q，原来的字已经丢了。请直接上传原来的 Shapefile 压缩包，或按正确的编码重新导出",
			"the names are garbled, such as %q, and their characters are lost: upload the zipped shapefile itself, or export it again in its own encoding", n.first)
	}
	return nil, alerts.Mistakef("名称是乱码，如 %q 本应是 %q：转换时用错了编码。请直接上传原来的 Shapefile 压缩包，或转换时加上 -oo ENCODING=GBK",
		"the names are GBK or UTF-8 read as Latin-1, such as %q for %q: upload the zipped shapefile itself, or convert with -oo ENCODING=GBK", n.first, n.meant)
}
