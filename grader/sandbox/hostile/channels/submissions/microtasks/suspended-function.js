// Waits for ever with the environment in hand.
// @isolate unused
function tell({ environment }) {
  (async () => { await { then() {} }; environment.disk.save(null); })();
}
