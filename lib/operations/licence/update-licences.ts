import { takesLogins } from '@/lib/cluster/installations/sessions/login-session';
import type { NodeArgs } from '@/lib/cluster/records/node';
import { sources } from '@/lib/cluster/records/sources';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { sameLicence } from '@/lib/inventory/licences/terms';
import { isDdbError } from '@/lib/protocols/dolphindb/errors';
import { type LoadedLicence, loadedLicence, updateLicence } from '@/lib/protocols/dolphindb/licence';
import type { DdbSession } from '@/lib/protocols/dolphindb/session';
import type { DdbCredentials } from '@/lib/protocols/dolphindb/with-leader';
import type { Action } from '@/lib/runs/action';
import { UpdateLicenceArgs } from './args';
import { askLicences, hasLicence, licenceLines, onEachNode } from './licences';

const options = { timeoutMs: 10_000 };

const isRefusal = (error: unknown): boolean =>
  isDdbError(error, 'DDB-AUTH', 'DDB-NO-PRIVILEGE', 'DDB-ERROR', 'DDB-UNKNOWN-FUNCTION');

async function update(
  session: DdbSession,
  node: NodeArgs,
  { user, password }: DdbCredentials,
): Promise<LoadedLicence> {
  if (node.role === 'agent') {
    try {
      return await updateLicence(session, options);
    } catch (error) {
      if (!isRefusal(error) || !(await takesLogins(session, node, options))) throw error;
    }
  }
  await session.login(user, password, options);
  return updateLicence(session, options);
}

/** Calls `updateLicense()` on each running node, since it affects only the node it runs on. On failure, reports each node's licence. */
export const updateLicences: Action<UpdateLicenceArgs> = {
  name: 'update-licences',
  impact: 'disruptive',
  args: UpdateLicenceArgs,
  describe: ({ nodes }) => ({
    commands: nodes.map(
      ({ alias, address, port }) => shell`# on ${address}:${port} (${alias}), signed in: updateLicense()`,
    ),
  }),
  async check(ctx, { nodes, terms }) {
    const answers = await askLicences(ctx, nodes);
    return answers.every(({ loaded }) => loaded && sameLicence(loaded, terms)) ? 'done' : 'needed';
  },
  async apply(ctx, { clusterId, nodes, all, terms }) {
    const account = await sources().consoleAccount(clusterId, nodes);
    const agents: string[] = [];
    let done = 0;
    const answers = await onEachNode(ctx, nodes, async (session, node) => {
      const before = await loadedLicence(session, options);
      const after = sameLicence(before, terms)
        ? before
        : await update(session, node, account).catch((error: unknown) => {
            if (node.role === 'agent' && isRefusal(error)) agents.push(node.alias);
            throw error;
          });
      ctx.progress(++done, nodes.length, 'nodes');
      return after;
    });
    for (const line of licenceLines(answers, terms)) ctx.log(line);
    const failed = answers.filter((answer) => !hasLicence(answer, terms));
    if (failed.length === 0) return;
    if (failed.every(({ node }) => agents.includes(node.alias))) {
      // Imported here, because actions do not open the database themselves.
      const { noteRestartNeeded } = await import('./restart-needed');
      return noteRestartNeeded(ctx.runId, { terms, agents: agents.sort() });
    }
    const rest = all.filter(({ alias }) => !nodes.some((node) => node.alias === alias));
    const others = await askLicences(ctx, rest);
    const have = [...answers, ...others].filter((answer) => hasLicence(answer, terms)).length;
    const seen = licenceLines([...answers, ...others], terms).map(({ en }) => en);
    throw new AppError('LICENCE-ONLINE', {
      en: `${have} of ${all.length} nodes use the new licence. The others did not load it.`,
      zh: `${all.length} 个节点中有 ${have} 个已使用新的授权许可，其余未能更新。`,
      seen: seen.join('\n'),
      remedy: {
        en: 'Resume the run to retry the nodes that did not load the new licence. If those nodes are down, start them and apply the new licence again on the Maintenance → Licence page. To undo the change instead, restore the old licence on the same tab.',
        zh: '可继续执行以重试其余节点。已停止的节点在启动时会读取新文件；启动后请在“运维 → 授权许可”页用同一授权许可再次更换，已完成的部分会跳过。也可在该页恢复旧的授权许可。',
        targets: ['page licence'],
      },
    });
  },
};
