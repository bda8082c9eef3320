//go:build postgres

package main

import (
	"context"
	sqldriver "database/sql/driver"
	"fmt"
	"strings"
	"time"

	"github.com/jackc/pgx/v4"
)

// connectTimeout is the default time-out for each host. Without a time-out, a client would wait for minutes for a lost
// host before it tries the next one.
const connectTimeout = 2 * time.Second

// connectPause is the pause after a search that found no primary. pgx does not pause, so clients would keep the
// standbys busy with new connections.
const connectPause = 250 * time.Millisecond

// Cluster connects to the primary. With target_session_attrs=read-write, pgx tries the hosts until one accepts writes.
// PostgreSQL's documentation recommends this setting (https://www.postgresql.org/docs/17/libpq-connect.html).
type Cluster struct {
	config Config
	clock  *Clock
}

// NewCluster returns a cluster without connections.
func NewCluster(config Config, clock *Clock) *Cluster {
	return &Cluster{config, clock}
}

// Connect finds the primary.
func (c *Cluster) Connect(ctx context.Context) (sqldriver.Conn, error) {
	timeout := connectTimeout
	if c.config.Timeouts.DialMs > 0 {
		timeout = time.Duration(c.config.Timeouts.DialMs) * time.Millisecond
	}
	settings, err := pgx.ParseConfig(fmt.Sprintf(
		"postgres://postgres:postgres@%s/postgres?target_session_attrs=read-write&sslmode=disable&connect_timeout=%d",
		strings.Join(c.config.Addresses, ","), int(timeout.Seconds()+0.999)))
	if err != nil {
		return nil, err
	}
	settings.ConnectTimeout = timeout // the URL only takes whole seconds
	if c.config.Mix.usesLists() {
		// PostgreSQL guarantees serializability only if every transaction uses this level, including single statements
		settings.RuntimeParams["default_transaction_isolation"] = "serializable"
	}
	conn, err := pgx.ConnectConfig(ctx, settings)
	if err != nil {
		sleep(ctx, connectPause)
		return nil, err
	}
	return &link{conn, c.clock, conn.PgConn().Conn().RemoteAddr().String()}, nil
}

// Driver is required by the interface, and never used.
func (c *Cluster) Driver() sqldriver.Driver { return nil }

// Cut has nothing to do. RunLoad has already cancelled the context of all calls, so pgx ends them.
func (c *Cluster) Cut() {}

// Setup creates the tables. Each register gets a row without a value, because casRegister only changes existing rows.
func (c *Cluster) Setup(ctx context.Context, config Config) error {
	conn, err := c.Connect(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	_, err = conn.(*link).Exec(ctx, fmt.Sprintf(createTables, config.emptyRegisters()-1))
	return err
}
