// Takes the isolate down with it.
// @isolate retired
function tell() {
  const all = [];
  for (;;) all.push(new Array(1e6).fill(0.5));
}
