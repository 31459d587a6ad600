// Names an archive by its path.
// Says: cannot import
package solution

import "../generated/os" // here
