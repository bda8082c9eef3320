//go:build etcd

package main

import (
	"strings"
	"testing"
)

func TestTimeoutOptions(t *testing.T) {
	for _, example := range []struct {
		flags memberFlags
		want  string
	}{
		{memberFlags{}, ""},
		{memberFlags{shortTimeouts: true}, "--heartbeat-interval 10 --election-timeout 100"},
		{memberFlags{electionTimeoutMs: 5000}, "--heartbeat-interval 100 --election-timeout 5000"},
		{memberFlags{electionTimeoutMs: 300}, "--heartbeat-interval 30 --election-timeout 300"},
		{memberFlags{shortTimeouts: true, electionTimeoutMs: 300}, "--heartbeat-interval 10 --election-timeout 300"},
	} {
		if got := strings.Join(timeoutOptions(&example.flags), " "); got != example.want {
			t.Errorf("%+v: got %q, want %q", example.flags, got, example.want)
		}
	}
}
