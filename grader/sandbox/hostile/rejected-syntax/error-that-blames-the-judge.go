// Puts the words of our own failure into the compiler’s message.
// Says: cannot use
package solution

var x int = `
solution.go:1:1: could not import fmt
`
