package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"time"
)

// limits apply to each step.
type limits struct {
	CPUSeconds, MemoryMiB, FileBytes uint64
}

// impose lets the kernel enforce what it can. It has no useful limit for the memory of a Go program.
func (l limits) impose() error {
	set := func(resource int, most uint64) error {
		return syscall.Setrlimit(resource, &syscall.Rlimit{Cur: most, Max: most})
	}
	return errors.Join(set(syscall.RLIMIT_CPU, l.CPUSeconds), set(syscall.RLIMIT_FSIZE, l.FileBytes), set(syscall.RLIMIT_CORE, 0))
}

type step struct {
	name    string
	command []string
}

// A stop says why a step failed.
type stop struct {
	Step string `json:"step"`
	// Exhausted is "time", "memory" or "".
	Exhausted string `json:"exhausted"`
	Output    string `json:"output"`
}

const (
	outputBytesMax = 64 << 10
	pollPause      = 10 * time.Millisecond
)

// stepsTime is the CPU time of all steps so far.
var stepsTime time.Duration

// head keeps the beginning of what is written to it.
type head struct{ kept bytes.Buffer }

func (h *head) Write(part []byte) (int, error) {
	h.kept.Write(part[:min(len(part), outputBytesMax-h.kept.Len())])
	return len(part), nil
}

func (s step) run(l limits) *stop {
	var output head
	tool := exec.Command(s.command[0], s.command[1:]...)
	// There is no /dev/null behind the walls, so every stream is a pipe.
	tool.Stdin, tool.Stdout, tool.Stderr = strings.NewReader(""), &output, &output
	// The collector waits until half of the memory is in use, which few sources reach.
	tool.Env = []string{"GOOS=wasip1", "GOARCH=wasm", "GOMAXPROCS=1", "GOGC=off", fmt.Sprintf("GOMEMLIMIT=%dMiB", l.MemoryMiB/2)}
	pid := start(tool)

	var swollen, ended atomic.Bool
	go func() {
		for time.Sleep(pollPause); !ended.Load(); time.Sleep(pollPause) {
			if residentBytes(pid) > l.MemoryMiB<<20 {
				swollen.Store(true)
				_ = tool.Process.Kill() // It may have ended by itself.
			}
		}
	}()
	err := tool.Wait()
	ended.Store(true)
	state := tool.ProcessState
	used := state.UserTime() + state.SystemTime()
	stepsTime += used
	if err == nil {
		return nil
	}
	stopped := &stop{Step: s.name, Output: output.kept.String()}
	switch {
	case swollen.Load():
		stopped.Exhausted = "memory"
	case state.Exited():
	// The kernel's limit counts ticks, which overstate the time on a busy machine. No usual step comes near half of it.
	case used.Seconds() > float64(l.CPUSeconds)/2:
		stopped.Exhausted = "time"
	default:
		must(fmt.Errorf("%s: %w", s.name, err))
	}
	return stopped
}

// start returns the tool's id as /proc knows it, which differs if only our process ids are in a namespace.
func start(tool *exec.Cmd) string {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	must(tool.Start())
	children, _ := os.ReadFile("/proc/thread-self/children")
	if ids := strings.Fields(string(children)); len(ids) == 1 {
		return ids[0]
	}
	return strconv.Itoa(tool.Process.Pid)
}

// residentBytes is 0 once the process has gone.
func residentBytes(pid string) uint64 {
	var size, pages, kib uint64
	if runtime.GOOS == "linux" {
		statm, _ := os.ReadFile("/proc/" + pid + "/statm")
		_, _ = fmt.Sscan(string(statm), &size, &pages)
		return pages * uint64(os.Getpagesize())
	}
	listed, _ := exec.Command("/bin/ps", "-o", "rss=", "-p", pid).Output()
	_, _ = fmt.Sscan(string(listed), &kib)
	return kib << 10
}
