// The compiler has this package built in.
// Says: unsafe
package solution

import "unsafe" // here
