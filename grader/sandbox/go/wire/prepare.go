// This file does before the snapshot what every life would otherwise do again.

package wire

import "runtime"

func init() {
	growStack()
	runtime.DojoMakeSpares()
	openSpans()
}

// growStack makes room on the goroutine that initialises packages, which later handles the judge's events.
//
//go:noinline
func growStack() {
	var room [8 << 10]byte
	runtime.KeepAlive(&room)
}

var allocated any

// openSpans has the allocator open a span for each small size, with and without pointers. Each span adds 8 KiB
// to what every life must restore.
func openSpans() {
	for size := 8; size <= 128; size += 8 {
		allocated = make([]byte, size)
		allocated = make([]*byte, size/8)
	}
	allocated = nil
}
