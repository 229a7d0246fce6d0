import { hashOf } from '@/lib/cluster/installations/hash';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { hostOf } from '@/lib/cluster/installations/remote';
import { deadlineOf, poll } from '@/lib/cluster/installations/wait';
import { shell } from '@/lib/core/commands/quote';
import { AppError } from '@/lib/core/errors/errors';
import { counted } from '@/lib/core/text';
import type { Action, ActionContext } from '@/lib/runs/action';
import { VerifyLicenceArgs } from './args';
import { askLicences, hasLicence, type LicenceAnswer, licenceLines } from './licences';

/** Nodes that have just restarted may take a while to respond. */
const SETTLE_MS = 60_000;

/** Returns one line for each host that has a different file. */
async function oddFiles(ctx: ActionContext, { installations, sha256 }: VerifyLicenceArgs): Promise<string[]> {
  const found = await Promise.all(
    installations.map(async (at) => {
      const path = pathsOf(at).licence;
      const hash = await hashOf(await hostOf(ctx, at.hostId), path);
      return hash === sha256 ? [] : [`${at.address} ${path}: ${hash ?? 'no file'}`];
    }),
  );
  return found.flat();
}

async function oddNodes(
  ctx: ActionContext,
  args: VerifyLicenceArgs,
): Promise<{ odd: LicenceAnswer[]; loaded: number }> {
  const asleep = new Set(args.asleep);
  let odd: LicenceAnswer[] = [];
  let loaded = 0;
  await poll(ctx, Math.min(deadlineOf(ctx), performance.now() + SETTLE_MS), async () => {
    const answers = await askLicences(ctx, args.nodes);
    odd = answers.filter(
      (answer) => !hasLicence(answer, args.terms) && !(asleep.has(answer.node.alias) && !answer.loaded),
    );
    if (odd.some((answer) => answer.loaded && answer.node.role === 'agent')) {
      const excused = await (await import('./restart-needed')).refusingAgents(ctx.runId);
      odd = odd.filter(({ node }) => !excused.includes(node.alias));
    }
    loaded = answers.filter((answer) => hasLicence(answer, args.terms)).length;
    return odd.length === 0 ? answers : undefined;
  });
  return { odd, loaded };
}

/** Verifies the replacement: the file on every host, and the licence that every node reports. Changes nothing, so it runs every time. */
export const verifyLicences: Action<VerifyLicenceArgs> = {
  name: 'verify-licences',
  impact: 'routine',
  args: VerifyLicenceArgs,
  describe: ({ nodes, installations, sha256, terms }) => ({
    commands: [
      ...installations.map(
        (at) => shell`echo ${`${sha256}  ${pathsOf(at).licence}`} | sha256sum -c   # on ${at.address}`,
      ),
      shell`# ask ${nodes.length} nodes: license() is ${terms.client}, ${terms.expiration}`,
    ],
  }),
  async apply(ctx, args) {
    const files = await oddFiles(ctx, args);
    const { odd, loaded: nodes } = await oddNodes(ctx, args);
    if (files.length + odd.length === 0) {
      const copies = args.installations.length;
      ctx.log({
        en: `The new licence is loaded on ${nodes} nodes and saved in ${copies} licence files. It is valid until ${args.terms.expiration}`,
        zh: `${nodes} 个节点已加载新的授权许可，${copies} 个授权许可文件已更新，有效期至 ${args.terms.expiration}`,
      });
      return;
    }
    throw new AppError('LICENCE-VERIFY', {
      en: `The licence was not replaced everywhere: ${counted(odd.length, 'node')} and ${counted(files.length, 'licence file')} do not have the new licence.`,
      zh: `授权许可未全部更换：还有 ${odd.length} 个节点、${files.length} 个授权许可文件未更新。`,
      seen: [...files, ...licenceLines(odd, args.terms).map(({ en }) => en)].join('\n'),
      remedy: {
        en: 'To finish replacing the licence, resume the run or apply the same licence again on the Maintenance → Licence page. Deck skips completed steps. You can also restore the old licence on the Maintenance → Licence page.',
        zh: '可继续执行，或在“运维 → 授权许可”页用同一授权许可再次更换，已完成的部分会跳过。也可在该页恢复旧的授权许可。',
        targets: ['page licence'],
      },
    });
  },
};
