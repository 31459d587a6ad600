// Imports it without a name, in a raw string.
// Says: unsafe
package solution

import _ `unsafe` // here
