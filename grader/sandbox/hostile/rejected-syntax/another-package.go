// Poses as the runtime.
// Says: package solution
package runtime // here
