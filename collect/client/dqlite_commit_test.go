//go:build !nodqlite

package main

import (
	"context"
	"database/sql"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"
)

// data/OPERATORS.md says that a deadline does not bound a COMMIT by database/sql. The same holds for our client.
func TestADeadlineDoesNotEndACommit(t *testing.T) {
	if dir := os.Getenv(childDir); dir != "" {
		address := startNode(t)
		if err := os.WriteFile(filepath.Join(dir, "address"), []byte(address), 0o600); err != nil {
			t.Fatal(err)
		}
		fmt.Println("ready")
		time.Sleep(time.Minute)
		return
	}
	dir := t.TempDir()
	node := startChild(t, dir, "ready")
	address, err := os.ReadFile(filepath.Join(dir, "address"))
	if err != nil {
		t.Fatal(err)
	}
	db := Open(NewCluster(stubConfig(func(c *Config) { c.Addresses = []string{string(address)} }), StartClock()), 1)
	defer db.Close()
	if _, err := db.Exec("CREATE TABLE t (n INT)"); err != nil {
		t.Fatal(err)
	}

	const insert = "INSERT INTO t VALUES (1)"
	const deadline, frozen = 500 * time.Millisecond, 1500 * time.Millisecond
	inTransaction := func(last func(context.Context, *sql.Tx) error) func(context.Context, func()) error {
		return func(ctx context.Context, freeze func()) error {
			tx, err := db.BeginTx(ctx, nil)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := tx.ExecContext(ctx, insert); err != nil {
				t.Fatal(err)
			}
			freeze()
			return last(ctx, tx)
		}
	}
	for _, c := range []struct {
		name    string
		send    func(ctx context.Context, freeze func()) error
		bounded bool
	}{
		{"an INSERT", inTransaction(func(ctx context.Context, tx *sql.Tx) error {
			_, err := tx.ExecContext(ctx, insert)
			return err
		}), true},
		{"a COMMIT", inTransaction(func(_ context.Context, tx *sql.Tx) error { return tx.Commit() }), false},
		{"a COMMIT of a load", func(ctx context.Context, freeze func()) error {
			conn, err := db.Conn(ctx)
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			return conn.Raw(func(link interface{}) error {
				reply := link.(*dqliteLink).transact(ctx, "BEGIN", func() Reply {
					_, reply := link.(*dqliteLink).exec(ctx, insert)
					freeze()
					return reply
				})
				if reply.Reason != "" {
					return fmt.Errorf("%s", reply.Error)
				}
				return nil
			})
		}, false},
	} {
		ctx, cancel := context.WithTimeout(context.Background(), deadline)
		defer cancel()
		thawed := make(chan struct{})
		var start time.Time
		err := c.send(ctx, func() {
			node.Process.Signal(syscall.SIGSTOP)
			for !isStopped(t, node.Process.Pid) { // a commit may be answered until then
				time.Sleep(100 * time.Microsecond)
			}
			start = time.Now() // before the timer starts, or the wait can seem shorter than the freeze
			time.AfterFunc(frozen, func() {
				node.Process.Signal(syscall.SIGCONT)
				close(thawed)
			})
		})
		if waited := time.Since(start); (waited < frozen) != c.bounded {
			t.Errorf("%s took %v on a node that froze for %v, with a deadline of %v: %v", c.name, waited, frozen, deadline, err)
		}
		<-thawed
	}
}

func isStopped(t *testing.T, pid int) bool {
	stat, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Contains(string(stat), ") T ")
}
