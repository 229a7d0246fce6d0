import { ownPathsOf } from '@/lib/cluster/installations/paths';
import { CHECK_MS, hostAction } from '@/lib/cluster/installations/remote';
import { openNode } from '@/lib/cluster/installations/sessions/open-node';
import { licenceBytes } from '@/lib/cluster/records/licence-bytes';
import { quote, shell } from '@/lib/core/commands/quote';
import { AppError, isAppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { sameTerms } from '@/lib/inventory/licences/terms';
import { type LoadedLicence, licenceInFile } from '@/lib/protocols/dolphindb/licence';
import type { ActionContext } from '@/lib/runs/action';
import { InspectLicenceArgs } from './args';

const ASK_MS = 10_000;

function refused(text: Text, seen: string): AppError {
  return new AppError('LICENCE-INSPECT', {
    ...text,
    seen,
    remedy: {
      en: 'No licence file was replaced. Ask DolphinDB support to check the new licence file, then try again.',
      zh: '尚未替换任何授权许可文件。请联系 DolphinDB 技术支持检查新的授权许可文件，然后重试。',
    },
  });
}

async function readBy(
  { node }: InspectLicenceArgs,
  path: string,
  ctx: ActionContext,
): Promise<LoadedLicence> {
  const session = await openNode(node, ASK_MS);
  try {
    return await licenceInFile(session, path, { timeoutMs: ASK_MS, signal: ctx.signal });
  } catch (error) {
    if (!isAppError(error) || error.code !== 'DDB-ERROR') throw error;
    throw refused(
      {
        en: `${node.alias} does not accept the file as a licence.`,
        zh: `${node.alias} 不接受该授权许可文件。`,
      },
      error.detail.seen ?? error.text.en,
    );
  } finally {
    session.close();
  }
}

/**
 * Compares the licence that the server reads with the one that Deck planned for. The authorization type determines
 * whether an online update is possible.
 */
async function compare(
  runId: string,
  { node, terms, online }: InspectLicenceArgs,
  found: LoadedLicence,
): Promise<void> {
  const seen = `${found.client}, ${found.authorization}, ${found.expiration}, ${found.maxNodes} nodes`;
  if (!sameTerms(found, terms))
    throw refused(
      {
        en: `Node ${node.alias} read the new licence file, but the licence terms it reported are not the ones Deck expected.`,
        zh: `${node.alias} 读到的授权内容与预期不同。`,
      },
      seen,
    );
  if (!online || found.authorization === terms.authorization) return;
  // Imported here, because actions do not open the database themselves.
  await (await import('./restart-needed')).noteRestartNeeded(runId, { terms });
  throw new AppError('LICENCE-INSPECT', {
    en: `Deck cannot update the licence while the nodes are running, because the new licence’s type is ${found.authorization}, not ${terms.authorization} as expected. Changing the licence type requires restarting the nodes.`,
    zh: `新授权许可的类型为 ${found.authorization}，而非预期的 ${terms.authorization}。更改授权类型需要重启节点，无法在线更新。`,
    seen,
    remedy: {
      en: 'No licence file was replaced. Apply the same licence again on the Maintenance → Licence page. Deck then offers the restart.',
      zh: '尚未替换任何授权许可文件。请在“运维 → 授权许可”页用同一授权许可再次更换，Deck 会提示重启节点。',
      targets: ['page licence'],
    },
  });
}

const stagedPath = ({ node, sha256 }: InspectLicenceArgs) =>
  `${ownPathsOf(node.dir).staging}/licence-${sha256.slice(0, 12)}.lic`;

/** Makes the server read the new licence from a separate file before the real one is touched. */
export const inspectLicence = hostAction<InspectLicenceArgs>({
  name: 'inspect-licence',
  impact: 'routine',
  args: InspectLicenceArgs,
  describe: (args) => ({
    commands: [
      shell`# from Deck: scp dolphindb.lic <host>:${stagedPath(args)}`,
      shell`# on ${args.node.address}:${args.node.port}: license("${stagedPath(args)}")`,
      shell`rm -f ${stagedPath(args)}`,
    ],
  }),
  async apply(ctx, args) {
    const path = stagedPath(args);
    const options = { timeoutMs: CHECK_MS, signal: ctx.signal };
    await ctx.conn.exec(`mkdir -p ${quote(ownPathsOf(args.node.dir).staging)}`, options);
    await ctx.conn.writeFile(path, await licenceBytes(args), { ...options, mode: 0o644 });
    try {
      const found = await readBy(args, path, ctx);
      await compare(ctx.runId, args, found);
      ctx.log({
        en: `${args.node.alias} read the new licence: issued to ${found.client}, licence type ${found.authorization}, valid until ${found.expiration}`,
        zh: `${args.node.alias} 已读取新的授权许可：客户 ${found.client}，授权类型 ${found.authorization}，有效期至 ${found.expiration}`,
      });
    } finally {
      await ctx.conn.exec(`rm -f ${quote(path)}`, { timeoutMs: CHECK_MS });
    }
  },
});
