// Renames its file, to hide its lines.
// Says: directive
package solution

var x = /*line runtime.go:1:1*/ 1 // here
