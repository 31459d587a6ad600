// Calls what the hooks added to the runtime.
// Says: undefined: runtime
package solution

var _ = runtime.DojoLine() // here
