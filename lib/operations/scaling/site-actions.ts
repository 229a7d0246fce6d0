import 'server-only';
import { parseDocument } from 'yaml';
import { z } from 'zod';
import { readComposeFile, writeComposeFile } from '@/lib/cluster/installations/containers/add-mounts';
import { processesOf } from '@/lib/cluster/installations/process/processes';
import { hostAction } from '@/lib/cluster/installations/remote';
import { InstalledAt } from '@/lib/cluster/records/node';
import { resolveCluster } from '@/lib/cluster/records/resolve-cluster';
import { shell } from '@/lib/core/commands/quote';
import { AppError, refusalOf } from '@/lib/core/errors/errors';
import { forbids } from '@/lib/core/findings/finding';
import { applyFix } from '@/lib/inventory/hosts/probe/fix';
import { openPorts } from '@/lib/inventory/hosts/probe/fix-commands';
import type { Action } from '@/lib/runs/action';
import { NewSites, reachFindings } from './site-hosts';

/** Opens the new ports of nodes whose old ports are open in the host's firewall. */
export const openNewPorts = hostAction<NewSites>({
  name: 'open-new-ports',
  impact: 'disruptive',
  isRepeatable: true,
  args: NewSites,
  describe: ({ ports, address }) => ({ commands: [openPorts(ports, address)] }),
  apply: ({ conn }, { ports, address }) => applyFix(conn, 'open-port', { ports, address }),
});

const CheckArgs = z.object({ sites: z.array(NewSites), silent: z.array(z.string()) });

/** Repeats the review's network checks just before the stop, with the firewall as it now is. */
export const checkSites: Action<z.infer<typeof CheckArgs>> = {
  name: 'check-sites',
  impact: 'routine',
  args: CheckArgs,
  expires: true,
  describe: ({ sites }) => ({
    commands: sites.map(
      ({ address, ports }) =>
        shell`# free, and reachable from Deck and the hosts: ${address} ${ports.join()}`,
    ),
  }),
  async apply(ctx, { sites, silent }) {
    const found = await reachFindings(await resolveCluster(ctx.clusterId), sites, silent);
    if (found.some(forbids)) throw refusalOf(found.filter(forbids));
    for (const { message } of found) ctx.log(message, 'err');
  },
};

/** Returns a Compose file whose health checks, as Deck wrote them, use these ports. Pure. */
export function withHealthPorts(text: string, ports: Record<string, number>): string {
  const document = parseDocument(text);
  if (document.errors.length > 0) return text;
  const before = String(document);
  for (const [service, port] of Object.entries(ports)) {
    const path = ['services', service, 'healthcheck', 'test', 5];
    if (/^http:\/\/127\.0\.0\.1:\d+\/$/.test(String(document.getIn(path))))
      document.setIn(path, `http://127.0.0.1:${port}/`);
  }
  return String(document) === before ? text : document.toString({ lineWidth: 120 });
}

const LeaveArgs = InstalledAt.extend({ ports: z.record(z.string(), z.number().int()) });

/**
 * Verifies that nothing runs in an installation, and updates its Compose file. Deck finds a node by its port, so it
 * would start a second process on the same directories beside one that a reboot has started on the old port.
 */
export const leaveSites = hostAction<z.infer<typeof LeaveArgs>>({
  name: 'leave-sites',
  impact: 'disruptive',
  isRepeatable: true,
  args: LeaveArgs,
  describe: ({ dir, project }) => ({
    commands: [
      shell`# fail if a DolphinDB process of ${dir} runs`,
      ...(project ? [shell`# set the ports of the health checks in ${project}/compose.yaml`] : []),
    ],
  }),
  async apply(ctx, { ports, ...at }) {
    const pids = (await processesOf(ctx, at)).filter(({ mode }) => mode).map(({ pid }) => pid);
    if (pids.length > 0)
      throw new AppError('SETUP-SITES-RUNNING', {
        en: `Something has started DolphinDB in ${at.dir} on ${ctx.conn.address} since Deck stopped it.`,
        zh: `Deck 停止节点后，${ctx.conn.address} 上 ${at.dir} 中的 DolphinDB 又被启动了。`,
        seen: `pid ${pids.join(' ')}`,
        remedy: {
          en: 'Stop these processes on the host with SIGTERM, or stop their service. Then resume the run.',
          zh: '请在主机上用 SIGTERM 停止这些进程，或停止其系统服务，然后继续执行。',
        },
      });
    if (!at.project) return;
    const before = await readComposeFile(ctx, at.project);
    const after = withHealthPorts(before, ports);
    if (after !== before) await writeComposeFile(ctx, at.project, after);
  },
});
