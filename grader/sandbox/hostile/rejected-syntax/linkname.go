// Borrows a function of the runtime.
// Says: directive
package solution

//go:linkname now runtime.nanotime // here
func now() int64
