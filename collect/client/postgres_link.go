//go:build postgres

package main

import (
	"context"
	sqldriver "database/sql/driver"
	"errors"
	"strconv"

	"github.com/jackc/pgconn"
	"github.com/jackc/pgx/v4"
)

const (
	createTables = `DROP TABLE IF EXISTS register, list;
		CREATE TABLE register (key bigint PRIMARY KEY, value bigint, padding bytea);
		CREATE TABLE list (key bigint PRIMARY KEY, elements bigint[] NOT NULL, padding bytea);
		INSERT INTO register (key) SELECT generate_series(0, %d)`
	readRegister  = "SELECT value, padding FROM register WHERE key = $1"
	writeRegister = "INSERT INTO register (key, value, padding) VALUES ($1, $2, $3) " +
		"ON CONFLICT (key) DO UPDATE SET value = excluded.value, padding = excluded.padding"
	casRegister  = "UPDATE register SET value = $1, padding = $2 WHERE key = $3 AND value IS NOT DISTINCT FROM $4"
	readList     = "SELECT elements FROM list WHERE key = $1"
	appendToList = "INSERT INTO list (key, elements, padding) VALUES ($1, ARRAY[$2::bigint], $3) " +
		"ON CONFLICT (key) DO UPDATE SET elements = list.elements || excluded.elements, padding = excluded.padding"
)

// runner is a connection or a transaction.
type runner interface {
	Exec(ctx context.Context, statement string, arguments ...interface{}) (pgconn.CommandTag, error)
	QueryRow(ctx context.Context, statement string, arguments ...interface{}) pgx.Row
}

// link is a connection to a primary.
type link struct {
	*pgx.Conn
	clock   *Clock
	address string
}

// Do runs each operation once.
func (l *link) Do(ctx context.Context, ops ...*Operation) []Reply {
	replies := make([]Reply, len(ops))
	for i, op := range ops {
		sent := l.clock.Now()
		result, value, err := l.doOperation(ctx, op)
		replies[i] = replyForError(err)
		replies[i].Node, replies[i].Value, replies[i].Broken = l.address, value, l.Conn.IsClosed()
		if err == nil {
			replies[i].Result = result
		}
		if replies[i].Reason != Unsent {
			replies[i].SentNs = sent
		}
	}
	return replies
}

func (l *link) doOperation(ctx context.Context, op *Operation) (result string, value *int64, err error) {
	switch op.Kind {
	case Read:
		var stored []byte
		err = l.QueryRow(ctx, readRegister, op.Key).Scan(&value, &stored)
		if errors.Is(err, pgx.ErrNoRows) { // a fresh key has no row if its write was lost
			err = nil
		}
		return jsonInt(value), value, err
	case Write:
		_, err = l.Exec(ctx, writeRegister, op.Key, op.Value, padding(op))
	case Cas:
		var tag pgconn.CommandTag
		tag, err = l.Exec(ctx, casRegister, op.Value, padding(op), op.Key, op.Expect)
		result = strconv.FormatBool(tag.RowsAffected() > 0)
	case Append:
		_, err = l.Exec(ctx, appendToList, op.Key, op.Value, padding(op))
	case ReadList:
		var read []int64
		read, err = readElements(ctx, l, op.Key)
		result = listJSON(read)
	default:
		result, err = l.transaction(ctx, op)
	}
	return result, nil, err
}

func (l *link) transaction(ctx context.Context, op *Operation) (string, error) {
	reads := make([][]int64, len(op.Steps))
	err := l.BeginTxFunc(ctx, pgx.TxOptions{IsoLevel: pgx.Serializable}, func(tx pgx.Tx) (err error) {
		for i, step := range op.Steps {
			if step.Append {
				_, err = tx.Exec(ctx, appendToList, step.Key, step.Value, padding(op))
			} else {
				reads[i], err = readElements(ctx, tx, step.Key)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	return stepsJSON(op.Steps, reads), err
}

func readElements(ctx context.Context, db runner, key int64) ([]int64, error) {
	read := []int64{}
	err := db.QueryRow(ctx, readList, key).Scan(&read)
	if errors.Is(err, pgx.ErrNoRows) {
		return read, nil
	}
	return read, err
}

// Close closes the connection, even if an operation is in progress.
func (l *link) Close() error { return l.PgConn().Conn().Close() }

// The rest of driver.Conn is never called.

func (l *link) Prepare(string) (sqldriver.Stmt, error) { return nil, sqldriver.ErrSkip }
func (l *link) Begin() (sqldriver.Tx, error)           { return nil, sqldriver.ErrSkip }
