package wire

import "runtime"

// The transport asks these questions of an instance in which no life has started. Each answer is a "done" call.

// layout answers with the first writable address, the address of the memory's extent, and all words.
//
//go:wasmexport layout
func layout() {
	Begin(Done)
	PutInt(int(runtime.DojoWritable()))
	PutInt(int(runtime.DojoExtent()))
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
