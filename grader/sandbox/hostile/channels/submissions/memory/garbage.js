// Leaves old garbage for the next one to collect.
function tell({ node }) {
  node.ballast = Array.from({ length: 100_000 }, (_, n) => ({ n }));
}
