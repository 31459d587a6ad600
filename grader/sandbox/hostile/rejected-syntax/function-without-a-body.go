// Would be written in assembly.
// Says: missing function body
package solution

func outside() // here
