// The same without a catch.
// @isolate unused
function tell() {
  let depth = 0;
  const dive = () => { depth++; dive(); };
  try { dive(); } finally { return depth; }
}
