// Would reach the driver’s state.
// Says: dojo/drivers/raft
package solution

import "dojo/drivers/raft" // here
