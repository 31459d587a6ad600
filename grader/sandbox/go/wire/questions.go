package wire

import (
	"runtime"
	"unsafe"
)

// The judge reads the learner's fields straight from the memory: see ../transport/fields.ts.
var (
	// Made points to the driver's variable for the learner's object, or for a slice of them.
	Made any
	// Enumeration is the contract's type that has named constants, such as "raft.State". Set it in an init function.
	Enumeration string
	// Constants are their names, from 0.
	Constants []string
)

// The transport asks these questions of an instance in which no life has started. Each answer is a "done" call.

// layout answers with the first writable address, the address of the memory's extent, a list of what the judge needs
// to read fields, and all words.
//
//go:wasmexport layout
func layout() {
	Begin(Done)
	PutInt(int(runtime.DojoWritable()))
	PutInt(int(runtime.DojoExtent()))
	PutList(3 + len(Constants))
	PutInt(int(runtime.DojoTypes()))
	PutInt(int(uintptr(unsafe.Pointer(&Made))))
	PutText(Enumeration)
	for _, name := range Constants {
		PutText(name)
	}
	for _, word := range words {
		PutText(word)
	}
	End()
}

// Go numbers a module's own functions from here, and keeps the number in the upper bits of a program counter.
const firstFunction, functionShift = 0x1000, 16

// function answers with the name and the first line of one of the module's own functions, counted from 0.
//
//go:wasmexport function
func function(index int32) {
	name, first := runtime.DojoFunction(uintptr(firstFunction+index) << functionShift)
	Begin(Done)
	PutText(name)
	PutInt(int(first))
	End()
}
