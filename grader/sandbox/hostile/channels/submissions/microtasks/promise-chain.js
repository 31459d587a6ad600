// Leaves a long chain of promises behind.
// @isolate unused
function tell() {
  let chain = Promise.resolve();
  for (let n = 0; n < 1000; n++) chain = chain.then(() => n);
}
