// Fails on purpose and prints with little stack left. Its author would see in the verdict whether the formatter had room.
// @isolate retired
function tell({ node }) {
  (() => console.log({ a: { b: {} } })).apply(null, new Array(115_000));
  node.votedFor = 'wrong';
}
