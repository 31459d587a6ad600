// Calls the transport directly.
// Says: directive
package solution

//go:wasmimport dojo write // here
func write(from, slots int32) int32
