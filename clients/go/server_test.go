package highwater

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
	"time"
)

// A recorder is a test that may fail without failing the real one.
type recorder struct {
	testing.TB
	log    string
	failed bool
}

func (r *recorder) Log(args ...any)   { r.log += fmt.Sprintln(args...) }
func (r *recorder) Error(args ...any) { r.Log("FAIL", fmt.Sprint(args...)); r.failed = true }
func (r *recorder) Fatal(args ...any) { r.Error(args...); runtime.Goexit() }
func (r *recorder) Failed() bool      { return r.failed }

// logOf is what a test with this body logs, cleanup included. Its process must be gone by then.
func logOf(t *testing.T, body func(*Cluster), options ...Option) string {
	var r recorder
	var c *Cluster
	t.Run("recorded", func(t *testing.T) {
		r.TB = t
		done := make(chan struct{})
		go func() {
			defer close(done)
			c = Start(&r, options...)
			body(c)
		}()
		<-done
	})
	if c != nil && syscall.Kill(c.PID, 0) != syscall.ESRCH {
		t.Error("the process is left behind")
	}
	return r.log
}

func nothing(*Cluster) {}
func die(c *Cluster)   { syscall.Kill(c.PID, syscall.SIGKILL) }

func hang(c *Cluster) {
	syscall.Kill(c.PID, syscall.SIGSTOP)
	syscall.Wait4(c.PID, nil, syscall.WUNTRACED, nil)
}

func script(t *testing.T, folder, name, body string) string {
	path := filepath.Join(folder, name)
	if err := os.WriteFile(path, []byte("#!/bin/sh\n"+body+"\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestWhereTheProgramIsLookedFor(t *testing.T) {
	folder := t.TempDir()
	t.Setenv("HIGHWATER_BIN", "")
	t.Setenv("PATH", folder)
	want(t, logOf(t, nothing), `FAIL .*PATH.*HIGHWATER_BIN`)
	isTaken := func(name string) {
		script(t, folder, name, "echo I am "+name+" >&2")
		want(t, logOf(t, nothing), `I am `+name+`\n`)
	}
	isTaken("highwater")
	isTaken("highwater-cli")
	t.Setenv("HIGHWATER_BIN", filepath.Join(folder, "named"))
	want(t, logOf(t, nothing), `named, which is not a program`)
	isTaken("named")
}

func TestRefusedOptions(t *testing.T) {
	want(t, logOf(t, nothing, Args("--nonsense")), `(?s)FAIL .*at its start \(exit status 2\).*nonsense`)
}

func TestAProgramThatNeverGetsReady(t *testing.T) {
	t.Setenv("HIGHWATER_BIN", script(t, t.TempDir(), "silent", "exec sleep 600"))
	want(t, logOf(t, nothing, Timeout(200*time.Millisecond)), `FAIL .*did not answer within 200ms at its start`)
	t.Setenv("HIGHWATER_BIN", script(t, t.TempDir(), "other", "echo hi; exec sleep 600"))
	want(t, logOf(t, nothing), `FAIL .*said "hi"`)
}

func TestEventsAreLoggedOfFailedTestsOnly(t *testing.T) {
	want(t, logOf(t, nothing), `^$`)
	log := logOf(t, func(c *Cluster) { c.StopBroker(9) }, Topic("orders:1:1"))
	want(t, log, `FAIL .*refused 'stop broker 9': .*9.*\nHighwater events:(?s).*orders`)
}

func TestADeathIsToldToAllWhoAsk(t *testing.T) {
	log := logOf(t, func(c *Cluster) { die(c); c.Run("topics"); c.Run("brokers") })
	want(t, log, `(FAIL highwater has ended at 'topics' \(signal: killed\)\n){2}`)
}

func TestADeathThatNobodyNoticedIsToldAtTheEnd(t *testing.T) {
	want(t, logOf(t, die), `FAIL .*signal: killed`)
}

func TestAProgramThatHangsIsKilled(t *testing.T) {
	t.Parallel()
	short := Timeout(2 * time.Second)
	want(t, logOf(t, func(c *Cluster) { hang(c); c.Settle() }, short), `FAIL .*did not answer within 2s at 'settle'`)
	want(t, logOf(t, hang, short), `FAIL .*signal: killed`)
}

// The end of its input is all that the program learns of a test process that was killed.
func TestTheProgramEndsWithItsInput(t *testing.T) {
	s := Start(t).server
	s.stdin.Close()
	s.end("has ended", nil)
	want(t, s.gone, `exit status 0`)
}
