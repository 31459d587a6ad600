// Would reach private fields.
// Says: type switch
package solution

import "reflect" // here
