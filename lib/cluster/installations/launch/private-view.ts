/**
 * Returns a command that prints the paths where a process sees other files than a new process would, and `network` if
 * it has its own. A start from its record would not have them.
 */
export function privateViewCommand(pid: number): string {
  const proc = `/proc/${pid}`;
  const differs = (name: string) => `[ -e ${proc}/${name} ] && [ ! ${proc}/${name} -ef /proc/$$/${name} ]`;
  return [
    `! { ${differs('ns/net')}; } || echo 'PRIVATE network'`,
    `! { ${differs('root')}; } || echo 'PRIVATE /'`,
    `! { ${differs('ns/mnt')}; } || while read -r _ _ _ _ m _; do`,
    '  case $m in /|/tmp|/var/tmp|/run|/run/*|/proc|/proc/*|/sys|/sys/*|/dev|/dev/*) continue;; esac',
    `  m=$(printf %b "$m"); [ "${proc}/root$m" -ef "$m" ] || echo "PRIVATE $m"`,
    `done <${proc}/mountinfo`,
  ].join('\n');
}

/** Reads the output of `privateViewCommand`. */
export const parsePrivateView = (output: string): string[] =>
  [...output.matchAll(/^PRIVATE (.*)$/gm)].map(([, name = '']) => name);
