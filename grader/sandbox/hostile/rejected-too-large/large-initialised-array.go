// Its archive exceeds the limit for a file.
// Says: more than 16 MiB
package solution

var Table = [24 << 20]byte{24<<20 - 1: 1}
