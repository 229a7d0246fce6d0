// A host's SSH address follows that of its nodes where they were the same (docs/adr/093-changing-sites.md).
import 'server-only';
import pMap from 'p-map';
import type { ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { SshMove } from '@/lib/cluster/rollout/node-change-args';
import { type AppError, isAppError, toAppError } from '@/lib/core/errors/errors';
import { isNoResponse } from '@/lib/core/errors/host-failures';
import { type Finding, forbids } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import { addressProblem, isLoopback } from '@/lib/core/topology/address';
import { storeSshAddress } from '@/lib/inventory/hosts/add-hosts';
import { withHost } from '@/lib/inventory/hosts/check-hosts';
import { gatherFacts } from '@/lib/inventory/hosts/probe/gather';
import { routeTo } from '@/lib/inventory/hosts/route';
import { proveSameMachine } from '@/lib/inventory/hosts/same-machine';
import { reachAt } from '@/lib/inventory/hosts/unstored-addresses';
import type { Actor } from '@/lib/platform/audit/write';
import { db, type Tx } from '@/lib/platform/db/client';
import type { Host } from '@/lib/platform/db/generated/client';
import { HOSTS_AT_ONCE } from '@/lib/runs/steps';
import type { Located } from '../definition';
import { leadsTo } from '../rescan/addresses';
import type { SetupFacts } from './gather-facts';
import type { SetupInput } from './schemas';
import { addressTaken } from './site-hosts';
import { findUnfinishedChange } from './unfinished-change';

const NOTHING: Located = { moves: [], findings: [] };
const only = (found: Finding): Located => ({ moves: [], findings: [found] });

const notFound = ({ from, to }: SshMove, { text, detail }: AppError): Finding =>
  finding.error('SETUP-SITES-NOT-FOUND', {
    en: `Deck finds the host neither at ${from} nor at ${to}. ${text.en}`,
    zh: `Deck 在 ${from} 和 ${to} 上都未找到该主机。${text.zh}`,
    host: from,
    seen: detail.seen,
    remedy: {
      en: 'Check the new address, and that Deck can reach SSH there. If SSH has another address, port or key now, first edit the host on the Hosts page.',
      zh: '请核对新地址，并确认 Deck 能通过该地址连接 SSH。若 SSH 的地址、端口或密钥另有变化，请先在“主机”页编辑该主机。',
      targets: ['POST /hosts/{hostId} address'],
    },
  });

const otherMachine = ({ from }: SshMove, { text }: AppError): Finding =>
  finding.error('SETUP-SITES-OTHER-MACHINE', {
    ...text,
    host: from,
    remedy: {
      en: 'Check the new address, and that no other machine uses it. If the host’s SSH key has changed too, first edit the host on the Hosts page. To use another machine, move the nodes instead.',
      zh: '请核对新地址，并确认没有其他机器使用它。若主机的 SSH 密钥也已更换，请先在“主机”页编辑该主机。如需更换机器，请迁移节点。',
      targets: ['POST /hosts/{hostId} address verifiedKey'],
    },
  });

const stays = ({ from, to }: SshMove, { text }: AppError): Finding =>
  finding.warning('SETUP-SITES-SSH-STAYS', {
    en: `Deck cannot sign in at ${to}, so the host’s SSH address stays ${from}.`,
    zh: `Deck 无法通过 ${to} 登录，因此主机的 SSH 地址仍为 ${from}。`,
    host: from,
    seen: text.en,
    remedy: {
      en: `Keep ${from} on the host. If it is to go, let SSH accept Deck at ${to} before you apply this change.`,
      zh: `请在主机上保留 ${from}。若该地址将被删除，请在执行此变更前让 SSH 允许 Deck 通过 ${to} 登录。`,
    },
  });

/** A host that still responds must itself list the new address, before Deck connects there. */
async function locate(host: Host, move: SshMove): Promise<Located> {
  const { to } = move;
  const taken = await addressTaken(host.id, to);
  if (taken) return only(taken);
  const facts = await withHost(host.id, (conn) => gatherFacts(conn)).catch(toAppError);
  const isGone = isAppError(facts) && (isNoResponse(facts.code) || facts.code === 'SSH-HOST-KEY-CHANGED');
  // The rest of the review reports a rejected login, and an address that the host lacks.
  if (!isGone && (isAppError(facts) || (await leadsTo(host, facts, to)) !== true)) return NOTHING;
  try {
    await proveSameMachine(host, { ...host, address: to });
  } catch (thrown) {
    if (!isAppError(thrown)) throw thrown;
    if (thrown.code === 'HOST-NOT-SAME') return only(otherMachine(move, thrown));
    return only((isGone ? notFound : stays)(move, thrown));
  }
  if (isGone) reachAt(host.id, to);
  return { moves: [move], findings: [] };
}

/** A revert moves back only what its change has moved. */
async function wantedMoves(
  { id, hosts }: ResolvedCluster,
  { addresses = [], keepSsh, undoes }: SetupInput,
): Promise<SshMove[]> {
  if (keepSsh) return [];
  if (undoes !== undefined) {
    const half = await findUnfinishedChange(id);
    const moved = (half?.origin === undoes && half.ssh) || [];
    return moved.map(({ hostId, from, to }) => ({ hostId, from: to, to: from }));
  }
  return hosts.flatMap(({ id: hostId, address: from }) => {
    const to = addresses.find(({ host }) => host === from)?.address ?? from;
    // For Deck, a loopback address is its own machine.
    return to === from || addressProblem(to) || isLoopback(to) ? [] : { hostId, from, to };
  });
}

/** Proves the new SSH addresses, and lets the review use those whose old one is gone. Stores nothing. */
export async function locateHosts(cluster: ResolvedCluster, input: SetupInput): Promise<Located> {
  const wanted = await pMap(await wantedMoves(cluster, input), async (move) => {
    const [host, ...jumps] = await routeTo(db(), move.hostId);
    return host?.address === move.from && host.hostKey ? [{ move, host, hops: jumps.length }] : [];
  });
  const inOrder = wanted.flat().sort((a, b) => a.hops - b.hops);
  const found: Located[] = [];
  // A jump host may have moved too.
  for (const group of groupBy(inOrder, ({ hops }) => hops).values())
    found.push(
      ...(await pMap(group, ({ host, move }) => locate(host, move), { concurrency: HOSTS_AT_ONCE })),
    );
  return { moves: found.flatMap(({ moves }) => moves), findings: found.flatMap(({ findings }) => findings) };
}

/** Adds the moves to a change in place. If a host was not found, its other findings only follow from that. */
export function withMoves(
  facts: SetupFacts | undefined,
  { moves, findings }: Located = NOTHING,
): SetupFacts | undefined {
  const others = findings.some(forbids) ? [] : (facts?.findings ?? []);
  return facts && { ...facts, ssh: moves, findings: [...findings, ...others] };
}

/** Stores the moves with the run, which then signs in at the new addresses. The caller checks the role. */
export async function storeMoves(tx: Tx, moves: SshMove[], run: { id: string; actor: Actor }): Promise<void> {
  // An operator's revert allows the credential its former address again.
  const actor: Actor = { ...run.actor, role: 'administrator' };
  for (const { hostId, to } of moves)
    await storeSshAddress(tx, { id: hostId, address: to }, { ...run, actor });
}
