package main

import (
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
)

// runPrograms runs the programs of a node until a signal asks the node to end, or until one of the programs ends. Then
// it ends the programs one after the other, beginning with the last. SIGUSR1 asks the node to hand over leadership
// first. It needs no code of its own, because etcd and Patroni hand over on every shutdown.
func runPrograms(programs ...*exec.Cmd) error {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGTERM, syscall.SIGINT, syscall.SIGUSR1)
	ended := make(chan string, len(programs))
	running := make([]chan struct{}, len(programs))
	for i, program := range programs {
		program.Stdout, program.Stderr = os.Stdout, os.Stderr
		if err := program.Start(); err != nil {
			return err
		}
		running[i] = make(chan struct{})
		go func(program *exec.Cmd, done chan struct{}) {
			program.Wait()
			ended <- filepath.Base(program.Path) + " ended: " + program.ProcessState.String()
			close(done)
		}(program, running[i])
	}
	var exitErr error
	select {
	case <-signals:
	case message := <-ended:
		exitErr = fmt.Errorf("%s", message)
	}
	for i := len(programs) - 1; i >= 0; i-- {
		programs[i].Process.Signal(syscall.SIGTERM)
		<-running[i]
	}
	return exitErr
}
