// Turns the judge’s integer fields into doubles.
// @isolate kept
function tell({ node }) {
  node.currentTerm = 2 ** 52;
}
