import 'server-only';
import { shell } from '@/lib/core/commands/quote';
import { type CheckContext, runCheck } from '../remote';
import { DOCKER_MS } from './project';

/**
 * Runs a service's settings in a throwaway container, and returns what went wrong, if anything. Compose accepts
 * settings that Docker or SELinux then refuses, such as more CPUs than the host has. `dir` is the installation.
 */
export function trySettings(
  ctx: CheckContext,
  project: string,
  service: string,
  dir: string,
): Promise<string> {
  const test = [
    'ls ./dolphindb >/dev/null || exit',
    // BusyBox takes everything for writable by root.
    shell`d=${dir}/data; [ -e "$d" ] || d=${dir}; touch -c "$d" || { echo "cannot write to $d"; exit 1; }`,
    shell`[ ! -f ${dir}/dolphindb.lic ] || cmp -s ${dir}/dolphindb.lic dolphindb.lic || touch -c . || { echo "cannot link the licence in $PWD"; exit 1; }`,
  ].join('\n');
  const command = shell`cd ${project} && o=$(docker compose run --rm --no-deps -T --entrypoint sh ${service} -c ${test} 2>&1 </dev/null) || printf 'exit %s: %s' $? "$o"`;
  return runCheck(ctx, command, `try the settings of ${service}`, { timeoutMs: DOCKER_MS });
}
