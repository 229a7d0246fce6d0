// Loaded into every Node process of the check (ADR 023). They live for seconds, on cores that are all busy: what V8 compiles
// and collects in the background for a long life took a third of their time. Code that is really hot is still optimized.
const { setFlagsFromString } = require('node:v8');

const COMMON = [
  '--wasm-tiering-budget=1000000000',
  '--no-parallel-scavenge',
  '--semi-space-growth-factor=16',
];
/** By major version, because V8 prints an error for a flag that it does not know. */
const FLAGS = {
  20: [...COMMON, '--interrupt-budget=3000000'],
  24: [...COMMON, '--invocation-count-for-maglev=3000', '--invocation-count-for-turbofan=60000'],
};

for (const flag of FLAGS[Number.parseInt(process.versions.node, 10)] ?? []) setFlagsFromString(flag);
