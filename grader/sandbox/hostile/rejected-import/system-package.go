// Reads a file.
// Says: use fmt or log
package solution

import "os" // here
