// Declares Start only on its node.
// Says: does not declare Start
package solution

type node struct{}

func (node) Start() {}
