// Moves the environment’s random numbers on.
// @isolate kept
function tell({ environment }) {
  for (let n = 0; n < 1001; n++) environment.random();
}
