// A file that does not parse has unchecked imports.
// Says: syntax error
package solution

import "unsafe"

var size = unsafe.Sizeof(1))  // here
