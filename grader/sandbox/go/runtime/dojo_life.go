// The files of this folder join Go's own package runtime, and toolchain/hooks.ts calls them from there. This one starts
// a life from the snapshot.

package runtime

import (
	"internal/abi"
	"internal/stringslite"
	"unsafe"
)

// dojoStackMax is far more than a solution needs, and ends an endless recursion long before the memory runs out.
const dojoStackMax = 1 << 20

var (
	dojoStarted  bool
	dojoDeferred []*initTask
	dojoChoices  uint64
)

// DojoStart gives a restored snapshot its own randomness (math/rand, select, and the order of maps and goroutines), and
// initialises the learner's package.
func DojoStart(seed uint64, epochNanos int64) {
	getg().m.chacha8.Init64([4]uint64{seed})
	dojoChoices = rand()
	dojoOrderSeed = seed
	dojoEpoch = epochNanos
	maxstacksize = dojoStackMax
	dojoStarted = true
	doInit(dojoDeferred)
}

// A job has room for this many lives that each let 4 MiB of garbage pile up, as Go does.
const dojoRoomyLivesMax = 8

// DojoShareMemory takes the number of lives that run side by side. The more they are, the sooner each collects its garbage.
func DojoShareMemory(lives int) {
	if lives > dojoRoomyLivesMax {
		setGCPercent(int32(100 * dojoRoomyLivesMax / lives))
	}
}

// dojoDefer keeps the learner's initialisers out of the snapshot. Otherwise a package variable that is seeded with the
// time would be the same on every node.
func dojoDefer(task *initTask) bool {
	if dojoStarted || task.nfns == 0 {
		return false
	}
	name := funcname(findfunc(*(*uintptr)(add(unsafe.Pointer(task), 8))))
	if !stringslite.HasPrefix(name, "solution.") && !stringslite.HasPrefix(name, "main.") {
		return false
	}
	dojoDeferred = append(dojoDeferred, task)
	return true
}

// dojoChoose orders a select's cases. Go's own generator also serves its stack walks, so a watched life would choose
// differently.
//
//go:nosplit
func dojoChoose(n uint32) uint32 { return dojoDraw(&dojoChoices, n) }

// dojoDraw advances a generator, and returns a number below n.
//
//go:nosplit
func dojoDraw(state *uint64, n uint32) uint32 {
	*state = *state*6364136223846793005 + 1442695040888963407
	return uint32((*state >> 32) * uint64(n) >> 32)
}

// DojoNilPointers returns a nil pointer of each pointer type in the program. Every named type has one.
func DojoNilPointers() (pointers []any) {
	for _, offset := range firstmoduledata.typelinks {
		if kind := resolveTypeOff(unsafe.Pointer(abi.TypeFor[int]()), typeOff(offset)); kind.Kind() == abi.Pointer {
			var pointer any
			efaceOf(&pointer)._type = kind
			pointers = append(pointers, pointer)
		}
	}
	return pointers
}

// DojoTypes returns the address from which a type's descriptor counts the place of its name.
func DojoTypes() uintptr { return firstmoduledata.types }

// DojoWritable returns the first address that a program without package unsafe can change.
func DojoWritable() uintptr { return firstmoduledata.noptrdata }

// DojoExtent returns the address of the variable that says how much memory this life has used.
func DojoExtent() uintptr { return uintptr(unsafe.Pointer(&blocMax)) }

// dojoReuse takes memory that an earlier life grew, and that the judge has cleared, before growing any more.
func dojoReuse(end uintptr) {
	if end > blocMax {
		blocMax = min(end, uintptr(currentMemory())*physPageSize)
	}
}
