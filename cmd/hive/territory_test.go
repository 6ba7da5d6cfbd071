package main

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"hivemesh/node/api"
)

func TestTheTerritoryIsListedInTheLanguageOfTheLocale(t *testing.T) {
	const text = `{"type":"FeatureCollection","version":2,"features":[
		{"type":"Feature","properties":{"id":"lianhe","name":"联合县","kind":"county"},"geometry":null},
		{"type":"Feature","properties":{"id":"dong","name":"东村","kind":"village","parent":"lianhe"},
			"geometry":{"type":"Polygon","coordinates":[[[116.51,39.32],[116.53,39.32],[116.53,39.34],[116.51,39.34],[116.51,39.32]]]}},
		{"type":"Feature","properties":{"id":"g1","name":"一组","kind":"grid","parent":"dong","radius":500},"geometry":{"type":"Point","coordinates":[116.52,39.33]}}]}`
	station := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_ = json.NewEncoder(w).Encode(api.ConfigView{Version: 2, Text: text})
	}))
	defer station.Close()
	for locale, want := range map[string]string{
		"zh_CN.UTF-8": "区域 级别 代码 边界 负责人 联合县 县 lianhe 没有 - 东村 村 dong 5 个点 - " +
			"一组 网格 g1 东经 116.52000、北纬 39.33000 周围 500 米 - 第 2 版，共 3 个区域、0 个地标",
		"C": "area kind id outline its own people 联合县 county lianhe not known - 东村 village dong 5 points - " +
			"一组 grid g1 within 500 m of 116.52000, 39.33000 - version 2, 3 areas, 0 landmarks",
	} {
		t.Setenv("LC_ALL", locale)
		output, err := hive(t, "territory", "--url", station.URL)
		if got := strings.Join(strings.Fields(output), " "); err != nil || got != want {
			t.Errorf("%s: %q, %v", locale, got, err)
		}
	}
}
