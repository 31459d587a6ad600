// Embeds a file of the server’s.
// Says: directive
package solution

//go:embed whole.cfg // here
var table string
