// Asks for a C compiler.
// Says: cannot import
package solution

import "C" // here
