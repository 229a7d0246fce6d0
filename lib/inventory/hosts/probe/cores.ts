/** Runs `read` with `$_d` set to each control group of this session, from its own up to the root. `controller` is empty for version 2. */
export function eachCgroup(controller: string, read: string): string {
  const line = controller ? `^[0-9]*:\\(.*,\\)\\{0,1\\}${controller}\\(,[^:]*\\)\\{0,1\\}:` : '^0::';
  return [
    `_c=$(sed -n 's/${line}//p' /proc/self/cgroup)`,
    `while :; do _d="/sys/fs/cgroup${controller && `/${controller}`}$_c"; ${read}; case $_c in ?*/*|/?*) _c=\${_c%/*};; *) break;; esac; done`,
  ].join('\n');
}

/** Prints the session's CPU affinity, the online CPUs, and the quota of each of its control groups. */
export const CPU_LIMITS = `{ grep '^Cpus_allowed_list:' /proc/self/status; echo "Online: $(cat /sys/devices/system/cpu/online)"
${eachCgroup('', 'read -r _q <"$_d/cpu.max" && echo "Quota: $_q"')}
${eachCgroup('cpu', 'read -r _q <"$_d/cpu.cfs_quota_us" && read -r _p <"$_d/cpu.cfs_period_us" && echo "Quota: $_q $_p"')}
} 2>/dev/null`;

function rangesOf(text: string, name: string): [number, number][] {
  const list = new RegExp(`^${name}:[ \\t]*([\\d,-]+)`, 'm').exec(text)?.[1] ?? '';
  return [...list.matchAll(/(\d+)(?:-(\d+))?/g)].map(([, first, last]) => [
    Number(first),
    Number(last ?? first),
  ]);
}

/** Returns how many of the machine's cores a process may use, from the output of `CPU_LIMITS`. A fraction of a core counts as one. */
export function usableCores(machine: number | undefined, limits: string): number {
  const allowed = rangesOf(limits, 'Cpus_allowed_list');
  const online = rangesOf(limits, 'Online');
  // On virtual machines the affinity also has CPUs that could be plugged in.
  const overlaps = allowed.flatMap(([first, last]) =>
    (online.length > 0 ? online : [[first, last]]).map(([from = 0, to = 0]) =>
      Math.max(0, Math.min(last, to) - Math.max(first, from) + 1),
    ),
  );
  const quotas = [...limits.matchAll(/^Quota: (\d+) (\d+)/gm)].map(([, quota, period]) =>
    Math.ceil(Number(quota) / Number(period)),
  );
  const bounds = [machine ?? 0, overlaps.reduce((sum, count) => sum + count, 0), ...quotas];
  const known = bounds.filter((count) => count > 0 && Number.isSafeInteger(count));
  return known.length > 0 ? Math.min(...known) : 1;
}
