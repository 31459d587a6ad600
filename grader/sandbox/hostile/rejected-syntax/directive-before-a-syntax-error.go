// The compiler words syntax errors, and must not see the directive.
// Says: directive
package solution

//go:cgo_import_dynamic x // here
func (
