interface Step {
  host?: string;
  startedAt?: string;
  endedAt?: string;
}

export interface Spans {
  /** Elapsed seconds of host steps, summed over the stages. */
  together: number;
  /** Seconds of each host's own steps. */
  hosts: Map<string, number>;
}

const seconds = (from: string, to: string) => (Date.parse(to) - Date.parse(from)) / 1000;

/** Sums the duration of a run's host steps, both as elapsed time and per host. Cluster-wide steps are excluded. */
export function spansOf(stages: readonly { steps: readonly Step[] }[]): Spans {
  const hosts = new Map<string, number>();
  let together = 0;
  for (const { steps } of stages) {
    const ran = steps.flatMap(({ host, startedAt, endedAt }) =>
      host && startedAt && endedAt ? [{ host, startedAt, endedAt }] : [],
    );
    if (ran.length === 0) continue;
    const from = ran.map(({ startedAt }) => startedAt).sort()[0] ?? '';
    const to =
      ran
        .map(({ endedAt }) => endedAt)
        .sort()
        .at(-1) ?? '';
    together += seconds(from, to);
    for (const { host, startedAt, endedAt } of ran)
      hosts.set(host, (hosts.get(host) ?? 0) + seconds(startedAt, endedAt));
  }
  return { together, hosts };
}
