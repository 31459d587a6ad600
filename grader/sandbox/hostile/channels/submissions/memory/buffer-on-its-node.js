// Leaves a buffer where the judge still points.
// @isolate retired
function tell({ node }) {
  node.ballast = new ArrayBuffer(70 * 2 ** 20);
}
// @next
function hear() {
  return new Uint8Array(200 * 2 ** 20).length === 0;
}
