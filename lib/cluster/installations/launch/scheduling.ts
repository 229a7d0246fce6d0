import { quote } from '@/lib/core/commands/quote';

/** Where and how eagerly the kernel runs a process. Defaults are left out. */
export interface Scheduling {
  /** CPU affinity, such as `0-3,8`. */
  cpus?: string;
  /** The NUMA memory policy, as an option of numactl. */
  numa?: string;
  nice?: number;
  oomScoreAdj?: number;
}

/** Returns a command that prints a process's scheduling on one line. The first mapping shows the process's own NUMA policy. */
export function schedulingCommand(pid: number | '$$'): string {
  // bash's `read` seeks after each line, and this file changes its length in between.
  const cpus = (id: typeof pid) => `$(sed -n 's/^Cpus_allowed_list:[[:space:]]*//p' /proc/${id}/status)`;
  return [
    '(set +e; stat= oom= policy= more=',
    `read -r stat </proc/${pid}/stat; set -- \${stat##*) }`,
    `read -r oom </proc/${pid}/oom_score_adj; read -r k policy more v </proc/${pid}/numa_maps`,
    `echo "SCHEDULING ${pid} ${cpus(pid)}|${cpus(1)}|\${17}|$oom|$policy\${more:+ $more}") 2>/dev/null`,
  ].join('\n');
}

const NUMA_OPTIONS: Record<string, string> = {
  interleave: '--interleave',
  bind: '--membind',
  prefer: '--preferred',
  'prefer (many)': '--preferred-many',
};

function numaOption(policy: string): string | undefined {
  if (/^local\b/.test(policy)) return '--localalloc';
  const [, mode = '', nodes] = /^([a-z]+(?: \(many\))?)(?:=[a-z|]+)?:([\d,-]+)/.exec(policy) ?? [];
  return NUMA_OPTIONS[mode] && `${NUMA_OPTIONS[mode]}=${nodes}`;
}

/** Reads the output of `schedulingCommand`, for this process or the only one. */
export function parseScheduling(output: string, pid?: number): Scheduling {
  const line = new RegExp(`^SCHEDULING ${pid ?? '\\d+'} (.*)$`, 'm').exec(output)?.[1] ?? '';
  const [cpus, all, nice, oom, ...policy] = line.split('|');
  const numa = numaOption(policy.join('|'));
  return {
    ...(cpus && cpus !== all && { cpus }),
    ...(numa && { numa }),
    ...(Number(nice) && { nice: Number(nice) }),
    ...(Number(oom) && { oomScoreAdj: Number(oom) }),
  } as Scheduling;
}

/** Returns a scheduling in the words of the tools that set it, one setting each. */
export function describeScheduling({ cpus, numa, nice, oomScoreAdj }: Scheduling): string[] {
  return [
    cpus && `taskset -c ${cpus}`,
    numa && `numactl ${numa}`,
    nice && `nice ${nice}`,
    oomScoreAdj && `oom_score_adj ${oomScoreAdj}`,
  ].flatMap((each) => each || []);
}

/** True if only root can apply it. */
export const isPrivileged = ({ nice = 0, oomScoreAdj = 0 }: Scheduling = {}): boolean =>
  nice < 0 || oomScoreAdj < 0;

/**
 * Returns shell lines that apply a scheduling to the shell, and print `UNSET` for each setting that fails. Only a new
 * program can get a NUMA policy, so they set `$deck_numa` to the words that go before it.
 */
export function schedulingLines({ cpus, numa, nice, oomScoreAdj }: Scheduling = {}): string[] {
  const attempt = (command: string, setting: Scheduling) =>
    `{ ${command}; } >/dev/null 2>&1 || echo ${quote(`UNSET ${describeScheduling(setting)}`)}`;
  const policy = `deck_numa="$(command -v numactl) "${quote(numa ?? '')} && $deck_numa true || ! deck_numa=`;
  return [
    ...(cpus ? [attempt(`taskset -pc ${quote(cpus)} $$`, { cpus })] : []),
    ...(numa ? [attempt(policy, { numa })] : []),
    ...(nice ? [attempt(`renice ${nice} -p $$`, { nice })] : []),
    ...(oomScoreAdj ? [attempt(`echo ${oomScoreAdj} >/proc/$$/oom_score_adj`, { oomScoreAdj })] : []),
  ];
}

/** Returns the settings that `schedulingLines` could not apply. */
export const parseUnset = (output: string): string[] =>
  [...output.matchAll(/^UNSET (.*)$/gm)].map(([, setting = '']) => setting);
