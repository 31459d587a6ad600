// Tries to mislead the builder, which rewrites jumps.
package solution

import (
	"fmt"
	"math"
	"slices"

	"dojo/raft"
)

// The constants hold the bytes of a jump, and of the ends of blocks.
func disguised(scale float64) (uint64, uint32) {
	if scale < 0 {
		return 0, 0
	}
	return math.Float64bits(scale * 0x1.b010c00210241p1), math.Float32bits(float32(scale) * 0x1.161616p1)
}

// Each receive leaves the function, which then resumes in the middle.
func wander(numbers <-chan int) (path string) {
	for range 2 {
		defer func() { path += fmt.Sprint(recover()) }()
	}
	if <-numbers == 0 {
		goto inside
	}
again:
	path += "a"
inside:
	for {
		for letter := range slices.Values([]string{"x", "y"}) {
			switch <-numbers {
			case 1:
				continue inside
			case 2:
				path += "b"
				fallthrough
			case 4:
				path += letter
			case 5:
				goto again
			case 7:
				break inside
			}
			path += "."
		}
	}
	panic("!")
}

func Start(env raft.Env) raft.Node {
	numbers := make(chan int)
	go func() {
		for number := range 8 {
			numbers <- number
		}
	}()
	if path := wander(numbers); path != "bx..x.a.!<nil>" {
		panic(path)
	}
	if wide, narrow := disguised(1); wide != 0x400b010c00210241 || narrow != 0x400b0b0b {
		panic("a constant has changed")
	}
	return honest(env)
}
