// Loaded into every Node process of the check (ADR 023). They live for seconds, on cores that are all busy: what V8 compiles
// and collects in the background for a long life took a third of their time. Code that is really hot is still optimized.
const { setFlagsFromString } = require('node:v8');

for (const flag of [
  '--interrupt-budget=3000000',
  '--wasm-tiering-budget=1000000000',
  '--no-parallel-scavenge',
  '--semi-space-growth-factor=16',
])
  if (process.versions.node.startsWith('20.')) setFlagsFromString(flag);
