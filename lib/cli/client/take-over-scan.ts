import type { Discovery } from '@/lib/api/requests/take-over';
import { AppError } from '@/lib/core/errors/errors';
import type { Text } from '@/lib/core/text';
import { severityWords } from '../report';
import type { Context } from './context';
import { loginAdvice } from './ensure-hosts';
import { EXIT, failure } from './failure';
import { LOGIN_FLAGS } from './take-over-flags';

type Found = Discovery['clusters'][number];
export type FoundNode = Pick<Found['nodes'][number], 'alias' | 'host' | 'port'>;
type Finding = Discovery['findings'][number];

const repairs: Record<'node-address' | 'route' | 'work-as', Text> = {
  'node-address': { en: 'store the address that the nodes use', zh: '保存节点使用的地址' },
  route: {
    en: 'find another route to the nodes’ ports, which needs an administrator’s token',
    zh: '改用其他方式连接节点端口（需要管理员令牌）',
  },
  'work-as': { en: 'work as the user that runs DolphinDB', zh: '改以运行 DolphinDB 的用户执行操作' },
};

/** Replaces the remedies that name a button. */
function remedyOf({ rule, repair, select, remedy }: Finding): Text | undefined {
  if (repair?.kind === 'login')
    return rule !== 'TAKE-SILENT'
      ? {
          en: 'Give the user that runs DolphinDB with --ssh-user, or with --sudo and --work-as.',
          zh: '请通过 --ssh-user，或通过 --sudo 和 --work-as 指定运行 DolphinDB 的用户。',
        }
      : loginAdvice(remedy, LOGIN_FLAGS);
  if (repair)
    return {
      en: `Add --repair to let Deck ${repairs[repair.kind].en}.`,
      zh: `添加 --repair 后，Deck 将${repairs[repair.kind].zh}。`,
    };
  if (!select && rule !== 'TAKE-HOST') return remedy;
  return {
    en: 'Add the SSH addresses of these hosts to the command.',
    zh: '请在命令中加上这些主机的 SSH 地址。',
  };
}

export function printFindings(findings: Finding[], { out }: Context): void {
  for (const each of findings) {
    const { severity, rule, message, host, file, line, seen, why } = each;
    out.progress(`  ${severityWords[out.locale][severity]} ${rule}: ${out.step(message, host)}`);
    for (const detail of [file && line ? `${file}:${line}` : file, seen, why, remedyOf(each)])
      if (detail) out.progress(out.t(detail).replace(/^/gm, '    '));
  }
}

export function printFound({ nodes, here, paths }: Found, { out }: Context): void {
  const title = paths ? { en: 'Standalone server', zh: '单节点' } : { en: 'Cluster', zh: '集群' };
  out.progress(
    here
      ? {
          en: `${title.en}, already in Deck as ${here.name}`,
          zh: `${title.zh}（已在 Deck 中：${here.name}）`,
        }
      : title,
  );
  for (const { alias, role, host, port, programs = '' } of nodes)
    out.progress(`  ${host}:${port}  ${alias}  ${role}  ${programs}`.trimEnd());
  for (const name of ['home', 'config', 'log'] as const) if (paths) out.progress(`  ${name}: ${paths[name]}`);
}

/** Returns whether --node names one of these nodes. */
export const hasNode = (nodes: FoundNode[], wanted: string): boolean =>
  nodes.some(({ alias, host, port }) => [alias, `${port}`, `${host}:${port}`].includes(wanted));

function candidatesIn({ clusters }: Discovery, { flags: { node, name } }: Context): Found[] {
  if (node) return clusters.filter(({ nodes }) => hasNode(nodes, node));
  const named = clusters.filter(({ here }) => here && here.name === name);
  return named.length > 0 ? named : clusters;
}

/** Scans the hosts. With --repair, it applies each repair of the chosen cluster once, and scans again. */
export async function scan(hostIds: string[], context: Context): Promise<Discovery> {
  const { api, out, flags } = context;
  const applied = new Set<string>();
  out.progress({ en: 'Scanning the hosts…', zh: '正在扫描主机…' });
  for (;;) {
    const discovery = await api.query<Discovery>('/take-over/discover', { hostIds });
    const [found, other] = candidatesIn(discovery, context);
    if (!flags.repair || other) return discovery;
    const [repair] = (found ?? discovery).findings.flatMap(({ repair: each }) =>
      each && each.kind !== 'login' && !applied.has(JSON.stringify(each)) ? [each] : [],
    );
    if (!repair) return discovery;
    if (flags['dry-run']) {
      out.progress({
        en: 'A dry run applies no repairs. To apply them without a take-over, leave out --dry-run and --name.',
        zh: '试运行不会执行修复。如只想修复而不接管，请去掉 --dry-run 和 --name。',
      });
      return discovery;
    }
    applied.add(JSON.stringify(repair));
    out.progress({ en: `Repair: ${repairs[repair.kind].en}.`, zh: `修复：${repairs[repair.kind].zh}。` });
    await api.post('/take-over/repair', { repair });
  }
}

/** Returns the one cluster that the flags select. Otherwise it lists them all and throws. */
export function choose(discovery: Discovery, context: Context): Found {
  const { clusters } = discovery;
  const [found, other] = candidatesIn(discovery, context);
  printFindings(discovery.findings, context);
  for (const each of found && !other ? [found] : clusters) printFound(each, context);
  if (found && !other) return found;
  if (clusters.length === 0) {
    const none = new AppError('TAKE-NOTHING-FOUND', {
      en: 'Deck found no running cluster or standalone server on these hosts.',
      zh: 'Deck 在这些主机上未发现运行中的集群或单节点。',
      remedy: {
        en: 'Start DolphinDB, give all of its hosts, and sign in as the user that runs it.',
        zh: '请启动 DolphinDB，列出其全部主机，并使用运行它的用户登录。',
      },
    });
    throw failure(none, EXIT.rejected);
  }
  const unclear = new AppError('TAKE-WHICH', {
    en: 'The command does not select exactly one of the clusters or servers on these hosts.',
    zh: '命令未能唯一确定这些主机上的某个集群或单节点。',
    seen: clusters.map(({ nodes: [first] }) => `--node ${first?.host}:${first?.port}`).join('\n'),
    remedy: { en: 'Select one with --node HOST:PORT.', zh: '请通过 --node HOST:PORT 选择其中一个。' },
  });
  throw failure(unclear, EXIT.usage);
}
