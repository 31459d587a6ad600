// Imports another kata’s contract.
// Says: dojo/raft
package solution

import "dojo/payments" // here
