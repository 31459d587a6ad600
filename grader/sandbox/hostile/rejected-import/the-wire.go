// Would write frames of its own.
// Says: dojo/wire
package solution

import . "dojo/wire" // here
