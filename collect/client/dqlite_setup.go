//go:build !nodqlite

package main

import (
	"context"
	"fmt"
)

// registersPerStatement is the number of registers that one statement creates.
const registersPerStatement = 10_000

// Setup creates the tables. Each register gets a row without a value, because casRegister only changes existing rows.
func (c *Cluster) Setup(ctx context.Context, config Config) error {
	link, err := c.Connect(ctx)
	if err != nil {
		return err
	}
	defer link.Close()
	return makeTables(ctx, link.(*dqliteLink), config)
}

func makeTables(ctx context.Context, link *dqliteLink, config Config) error {
	run := func(statement string, arguments ...interface{}) error {
		if _, reply := link.exec(ctx, statement, arguments...); reply.Reason != "" {
			return fmt.Errorf("%s: %s", statement, reply.Error)
		}
		return nil
	}
	for _, statement := range setupStatements {
		if err := run(statement); err != nil {
			return err
		}
	}
	if !config.Mix.usesRegisters() {
		return nil
	}
	for from := 0; from < config.emptyRegisters(); from += registersPerStatement {
		to := from + registersPerStatement
		if to > config.Keys.Count {
			to = config.Keys.Count
		}
		if err := run(fillRegisters, int64(from), int64(to)); err != nil {
			return err
		}
	}
	return nil
}
