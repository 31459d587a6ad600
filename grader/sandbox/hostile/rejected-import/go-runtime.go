// Would move the clock.
// Says: runtime
package solution

import "runtime" // here
