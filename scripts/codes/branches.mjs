// Runs a reading of the source once for each combination of the conditions that it meets.

const MAX_RUNS = 5000;

class Fork {
  constructor(options) {
    this.options = options;
  }
}

/** Stops the current run and repeats it once for each option. An option is a list of `[key, value]` facts. */
export function fork(options) {
  throw new Fork(options);
}

/** Returns the result of `read(facts)` for every branch. The facts keep both languages and the remedy in one branch. */
export function everyBranch(read, name) {
  let runs = 0;
  const run = (facts) => {
    if (++runs > MAX_RUNS) throw new Error(`${name} has too many variants to list: simplify its message.`);
    try {
      return [read(new Map(facts))];
    } catch (thrown) {
      if (!(thrown instanceof Fork)) throw thrown;
      return thrown.options.flatMap((option) => run([...facts, ...option]));
    }
  };
  return run([]);
}
