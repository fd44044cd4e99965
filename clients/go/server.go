package highwater

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"
)

// ErrRefused says that the cluster did not carry out a line. It runs on.
var ErrRefused = errors.New("highwater refused")

const timeToEnd = 5 * time.Second

// A message is a line from the program: the first one, or an answer.
type message struct {
	Bootstrap string `json:"bootstrap_servers"`
	Control   string
	PID       int

	OK      bool
	Output  string
	Error   string
	Records []struct{ Value, Transaction string } // of `find`
}

// A server is the process of `highwater serve`: a line goes in, a line of JSON comes out.
type server struct {
	cmd     *exec.Cmd
	stdin   io.WriteCloser
	stdout  *bufio.Reader
	stderr  bytes.Buffer
	timeout time.Duration
	turn    sync.Mutex
	ending  sync.Once
	gone    error // why no more can be asked
}

func findProgram() (string, error) {
	if named := os.Getenv("HIGHWATER_BIN"); named != "" {
		found, err := exec.LookPath(named)
		if err != nil {
			return "", fmt.Errorf("HIGHWATER_BIN is %s, which is not a program: %w", named, err)
		}
		return found, nil
	}
	for _, name := range []string{"highwater-cli", "highwater"} {
		if found, err := exec.LookPath(name); err == nil {
			return found, nil
		}
	}
	return "", errors.New("neither highwater-cli nor highwater is on PATH: put one there, or set HIGHWATER_BIN")
}

func startServer(c config) (s *server, ready message, err error) {
	program, err := findProgram()
	if err != nil {
		return nil, ready, err
	}
	s = &server{timeout: c.timeout}
	s.cmd = exec.Command(program, append([]string{"serve", "--port", "0", "--json", "--end-with-stdin"}, c.args...)...)
	s.cmd.Stderr = &s.stderr
	s.cmd.WaitDelay = timeToEnd // children of a script around the program may hold its pipes open
	if s.stdin, err = s.cmd.StdinPipe(); err != nil {
		return nil, ready, err
	}
	stdout, err := s.cmd.StdoutPipe()
	if err != nil {
		return nil, ready, err
	}
	s.stdout = bufio.NewReader(stdout)
	if err = s.cmd.Start(); err != nil {
		return nil, ready, fmt.Errorf("%s cannot be started: %w", program, err)
	}
	ready, err = s.exchange("", "at its start")
	return s, ready, err
}

func (s *server) ask(line string) (string, error) {
	answer, err := s.request(line)
	return answer.Output, err
}

func (s *server) request(line string) (message, error) {
	// Anything else gets no answer, or several.
	if bare := strings.TrimSpace(line); bare == "" || bare[0] == '#' || strings.ContainsAny(line, "\r\n") {
		return message{}, fmt.Errorf("%q is not one command on one line", line)
	}
	answer, err := s.exchange(line+"\n", "at '"+line+"'")
	if err == nil && !answer.OK {
		err = fmt.Errorf("%w '%s': %s", ErrRefused, line, answer.Error)
	}
	return answer, err
}

func (s *server) exchange(text, when string) (m message, err error) {
	s.turn.Lock()
	defer s.turn.Unlock()
	coming := make(chan string, 1)
	go func() {
		defer close(coming)
		if _, err := io.WriteString(s.stdin, text); err != nil {
			return
		}
		if said, err := s.stdout.ReadString('\n'); err == nil {
			coming <- strings.TrimSpace(said)
		}
	}()
	select {
	case said, alive := <-coming:
		if !alive {
			s.end("has ended "+when, nil)
		} else if json.Unmarshal([]byte(said), &m) != nil {
			s.end(fmt.Sprintf("said %q %s, which is not the JSON expected", said, when), os.Kill)
		} else {
			return m, nil
		}
	case <-time.After(s.timeout):
		s.end(fmt.Sprintf("did not answer within %v %s", s.timeout, when), os.Kill)
	}
	return m, s.gone
}

// end sees to it that the process is gone. The first reason stays.
func (s *server) end(why string, by os.Signal) (first bool) {
	s.ending.Do(func() {
		first = true
		// What these calls fail with is that the process has ended, and ProcessState tells how.
		if by != nil {
			_ = s.cmd.Process.Signal(by)
		}
		killer := time.AfterFunc(min(s.timeout, timeToEnd), func() { _ = s.cmd.Process.Kill() })
		defer killer.Stop()
		_ = s.cmd.Wait()
		s.gone = errors.New(strings.TrimSpace(fmt.Sprintf("highwater %s (%v)\n%s", why, s.cmd.ProcessState, &s.stderr)))
	})
	return first
}

// close returns an error if the program has died and nobody was told yet.
func (s *server) close() error {
	first := s.end("has ended", syscall.SIGTERM)
	// 2 says that a line was refused, which its caller has heard already.
	if code := s.cmd.ProcessState.ExitCode(); first && code != 0 && code != 2 {
		return s.gone
	}
	return nil
}
