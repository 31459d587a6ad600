// Moves Math.random on. The next one’s timer then shows in its trace.
// @isolate kept
function tell() {
  for (let n = 0; n < 1001; n++) Math.random();
}
// @next
function hear({ environment }) {
  environment.setTimer(Math.random() * 20, () => {});
}
