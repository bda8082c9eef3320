//go:build !nodqlite

package main

const (
	readRegister  = "SELECT value, padding FROM register WHERE key = ?"
	writeRegister = "INSERT INTO register (key, value, padding) VALUES (?, ?, ?) " +
		"ON CONFLICT (key) DO UPDATE SET value = excluded.value, padding = excluded.padding"
	casRegister  = "UPDATE register SET value = ?, padding = ? WHERE key = ? AND value IS ?"
	readList     = "SELECT value, padding FROM list WHERE key = ? ORDER BY position"
	appendToList = "INSERT INTO list (key, position, value, padding) " +
		"SELECT ?1, coalesce(max(position), 0) + 1, ?2, ?3 FROM list WHERE key = ?1"
)

// setupStatements removes the tables of an earlier load, and creates empty tables.
var setupStatements = []string{
	"DROP TABLE IF EXISTS register",
	"DROP TABLE IF EXISTS list",
	"CREATE TABLE register (key INTEGER PRIMARY KEY, value INTEGER, padding BLOB)",
	"CREATE TABLE list (key INTEGER, position INTEGER, value INTEGER, padding BLOB, PRIMARY KEY (key, position)) WITHOUT ROWID",
}

const fillRegisters = "WITH RECURSIVE number (key) AS (SELECT ?1 UNION ALL SELECT key + 1 FROM number WHERE key + 1 < ?2) " +
	"INSERT OR IGNORE INTO register (key) SELECT key FROM number"

func expectedValue(op *Operation) interface{} {
	if op.Expect == nil {
		return nil
	}
	return *op.Expect
}
