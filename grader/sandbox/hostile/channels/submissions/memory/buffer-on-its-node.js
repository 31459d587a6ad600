// Leaves a buffer where the judge still points.
// @isolate retired
function tell({ node }) {
  node.ballast = new ArrayBuffer(70 * 2 ** 20);
}
