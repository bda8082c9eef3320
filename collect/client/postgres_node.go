//go:build postgres

package main

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
)

const (
	storePort   = "2379"
	peerPort    = "2380"
	patroniPort = "8008"
)

// patroniFile is the example of Patroni's documentation, with its defaults
// (https://patroni.readthedocs.io/en/latest/dynamic_configuration.html).
const patroniFile = `scope: main
name: %[1]s
restapi: { listen: "%[1]s:%[2]s", connect_address: "%[1]s:%[2]s" }
etcd3: { hosts: [%[3]s] }
bootstrap:
  dcs:
    %[8]s
    maximum_lag_on_failover: 1048576
    synchronous_mode: %[6]t
    postgresql:
      use_pg_rewind: true
      use_slots: true
      parameters: { max_connections: 300 } # a scenario can have 256 workers, and the default is 100
      pg_hba:
        - local all all trust
        - host replication replicator all scram-sha-256
        - host all all all scram-sha-256
  initdb: [{ encoding: UTF8 }, data-checksums]
postgresql:
  listen: "%[1]s:%[4]s"
  connect_address: "%[1]s:%[4]s"
  data_dir: %[5]s/data
  bin_dir: %[7]s
  pgpass: %[5]s/pgpass
  authentication:
    replication: { username: replicator, password: replicator }
    superuser: { username: postgres, password: postgres }
  parameters: { unix_socket_directories: "%[5]s" }
`

const (
	defaultTimeouts = "ttl: 30\n    loop_wait: 10\n    retry_timeout: 10"
	// the smallest values that the documentation allows
	shortTimeouts = "ttl: 20\n    loop_wait: 1\n    retry_timeout: 3"
)

// node runs Patroni and a member of etcd. Patroni runs PostgreSQL, and stores in etcd which node leads.
func node(arguments []string) error {
	m, err := parseMemberFlags(arguments)
	if err != nil {
		return err
	}
	owner, err := user.Lookup("postgres")
	if err != nil {
		return err
	}
	uid, _ := strconv.Atoi(owner.Uid)
	gid, _ := strconv.Atoi(owner.Gid)
	if err := firstError([]error{os.MkdirAll(m.dir, 0o700), os.Chown(m.dir, uid, gid)}); err != nil {
		return err
	}
	file, err := m.configurePatroni()
	if err != nil {
		return err
	}
	programs := []*exec.Cmd{exec.Command("etcd", m.etcdOptions(filepath.Join(m.dir, "etcd"), storePort, peerPort)...), exec.Command("patroni", file)}
	for _, program := range programs {
		program.Dir = m.dir
		program.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)}}
	}
	return runPrograms(programs...)
}

func (m *memberFlags) configurePatroni() (string, error) {
	host, port, _ := net.SplitHostPort(m.address)
	var stores []string
	for _, one := range m.nodes {
		stores = append(stores, fmt.Sprintf("%q", hostOf(one)+":"+storePort))
	}
	timeouts := defaultTimeouts
	if m.shortTimeouts {
		timeouts = shortTimeouts
	}
	programs, _ := filepath.Glob("/usr/lib/postgresql/*/bin")
	if len(programs) == 0 {
		return "", fmt.Errorf("PostgreSQL is not installed in /usr/lib/postgresql: install Debian's package postgresql")
	}
	file := filepath.Join(m.dir, "patroni.yml")
	text := fmt.Sprintf(patroniFile, host, patroniPort, strings.Join(stores, ", "), port, m.dir, m.synchronous, programs[0], timeouts)
	return file, os.WriteFile(file, []byte(text), 0o644)
}
