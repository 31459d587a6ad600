package main

// WebAssembly has no goto, so Go compiles a function to a loop around a switch:
//
//	loop  block block … block  br_table (local 0)  end CASE₀  end CASE₁ … end CASEₙ  end
//
// Every jump sets local 0 and restarts the loop. V8 compiles that slowly, and to slow code. A jump to a later case can
// simply leave the block before that case, because only the switch reads the local's value. The switch itself stays whole,
// for jumps back and for goroutines that resume.

// A dispatch is a function's switch.
type dispatch struct {
	// Where the loop and the switch begin.
	loopAt, switchAt int
	cases            int
	// caseOf maps the values of local 0 to cases.
	caseOf []int
}

// readDispatch reads up to the first case. It returns false for a function without jumps.
func readDispatch(c *cursor) (d dispatch, found bool) {
	for range c.number() {
		c.number() // How many locals,
		c.byte()   // and their type.
	}
	// Only a function with Go's calling convention begins by copying the stack pointer.
	if !c.accept(opGlobalGet, 0, opLocalSet, 1) {
		return d, false
	}
	// One that calls another has a block to leave when the stack unwinds.
	c.accept(opBlock, noResult)
	if d.loopAt = c.at; !c.accept(opLoop, noResult) {
		return d, false
	}
	for c.accept(opBlock, noResult) {
		d.cases++
	}
	if d.switchAt = c.at; !c.accept(opLocalGet, 0, opBrTable) {
		return d, false
	}
	d.caseOf = c.labels()
	return d, c.accept(opEnd)
}

// straighten returns a function's body with direct jumps forward. It overwrites scratch.
func straighten(body, scratch []byte) []byte {
	c := cursor{bytes: body}
	d, found := readDispatch(&c)
	if !found {
		return append(scratch[:0], body...)
	}
	out := append(scratch[:0], body[:d.switchAt]...)
	// A call passes 0, and need not go through the switch.
	out = appendNumber(append(out, opLocalGet, 0, opI32Eqz, opBrIf), d.caseOf[0])
	copied := d.switchAt
	jumpsBack := false
	// depth counts the blocks that are open within the current case.
	for current, depth := 0, 0; current < d.cases; {
		from := c.at
		switch op, operand := c.instruction(); op {
		case opBlock, opLoop, opIf:
			depth++
		case opEnd:
			if depth > 0 {
				depth--
			} else {
				current++
			}
		case opI32Const:
			loop := depth + d.cases - current - 1
			if !c.accept(opLocalSet, 0, opBr) || c.number() != loop {
				continue
			}
			if target := d.caseOf[min(operand, len(d.caseOf)-1)]; target > current {
				out = append(out, body[copied:from]...)
				out = appendNumber(append(out, opBr), depth+target-current-1)
				copied = c.at
			} else {
				jumpsBack = true
			}
		}
	}
	if !jumpsBack {
		// V8 would keep every local in memory at a loop's head, and check its stack there.
		out[d.loopAt] = opBlock
	}
	return append(out, body[copied:]...)
}
