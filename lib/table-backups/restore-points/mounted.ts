// Deck handles backup files on the host, and gives the server the same paths. In a container they may lead elsewhere.
import 'server-only';
import { parseContainers } from '@/lib/cluster/installations/containers/docker-output';
import { containerOfProcess, DOCKER_MS } from '@/lib/cluster/installations/containers/project';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { portOwners } from '@/lib/cluster/installations/process/processes';
import { runCheck } from '@/lib/cluster/installations/remote';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { nearestExisting } from '@/lib/core/commands/directories';
import { quote } from '@/lib/core/commands/quote';
import { isAppError, refusalOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import type { ActionContext } from '@/lib/runs/action';
import { SETTINGS_FILE } from './layout';
import { judgeMount, unchecked } from './mount-findings';

type Context = Pick<ActionContext, 'connect' | 'signal'>;

/** Prints a directory's device, inode and real path. */
const IDENTIFY = quote('cd -P "$1" 2>/dev/null || exit 0; stat -c %d:%i . && pwd -P');

/** Mounts alone do not show a link that leads out of them, or a disk that was mounted after the container started. */
const command = (pid: number, path: string): string => `c=${containerOfProcess(pid)}; p=${quote(path)}
${nearestExisting('$p', 'directory')}
j=$(docker container inspect "$c" 2>&1) || { printf %s "$j"; exit 0; }
i=$(docker exec "$c" sh -c ${IDENTIFY} sh "$d" 2>&1) || { printf %s "$i"; exit 0; }
printf '%s\\n#\\n' "$j" "$(stat -L -c %d:%i "$d")" "$i" "$(readlink -m "$(dirname "$p")")"`;

/**
 * Returns a blocker unless `path` is the same on the host and in the container in which the node runs, and writable
 * there. `path` is Deck's own entry in the chosen directory, and need not exist. Throws SSH errors.
 */
export async function mountFindings(ctx: Context, node: NodeArgs, path: string): Promise<Finding[]> {
  if (!node.project) return [];
  const host = { conn: await ctx.connect(node.hostId), signal: ctx.signal };
  const [owner] = await portOwners(host, [node.port]);
  // A stopped node gets no call.
  if (!owner) return [];
  if (!owner.pid) return [unchecked(node, `no visible process has port ${node.port}`)];
  const output = await runCheck(host, command(owner.pid, path), `ask Docker about ${path}`, DOCKER_MS);
  const [json = '', onHost = '', inside = '', realDir] = output.split('\n#\n');
  const [container] = realDir ? parseContainers(json) : [];
  if (!container || !realDir) return [unchecked(node, json.trim().slice(-500))];
  const [inode, realPath] = inside.split('\n');
  const { mounts, labels } = container;
  const sharedAs = inode === onHost ? realPath : undefined;
  return judgeMount(node, path, { mounts, service: labels.service ?? 'agent', realDir, sharedAs });
}

/** Throws the blocker of `mountFindings`. Open the session first: it ends if the container is replaced. */
export async function requireMounted(ctx: Context, node: NodeArgs, path: string): Promise<void> {
  const found = await mountFindings(ctx, node, path);
  if (found.length > 0) throw refusalOf(found);
}

/** Checks the home of each controller, since any may lead. A host that is down blocks nothing: the run checks the leader. */
export async function homeFindings(ctx: Context, controllers: NodeArgs[]): Promise<Finding[]> {
  const check = (node: NodeArgs): Promise<Finding[]> =>
    mountFindings(ctx, node, `${pathsOf(node).data}/${SETTINGS_FILE}`).catch((error: unknown) => {
      if (!isAppError(error)) throw error;
      return [];
    });
  return (await Promise.all(controllers.map(check))).flat();
}
