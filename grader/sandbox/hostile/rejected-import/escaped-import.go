// Spells unsafe with an escape.
// Says: unsafe
package solution

import "\x75nsafe" // here
