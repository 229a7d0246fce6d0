import 'server-only';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { isStandalone } from '@/lib/core/topology/roles';
import { hostNames } from '@/lib/inventory/hosts/names';
import { openMoves } from '@/lib/operations/scaling/finalize';
import { db } from '@/lib/platform/db/client';
import { isRunning } from '@/lib/state/condition';
import type { UnfinishedKind } from '@/lib/state/operation-table';
import { waysOn } from '@/lib/state/ways-on';
import { type Cause, leftByKind, requestFor, runWay, type Source } from './item';

const UPGRADES: UnfinishedKind[] = ['open-upgrade', 'upgrade', 'rollback'];
const byUpgrade = leftByKind('upgrade', 'continue-upgrade', 'upgrade-rollback');

/** The operations that end unfinished ones. `runs` lists the resumes. */
const unfinished: Source = async (cluster) =>
  cluster.state.unfinished.flatMap((open) => {
    const { kind, title, run, exits } = open;
    if (kind === 'destroy' || (!UPGRADES.includes(kind) && Object.keys(exits).length === 0)) return [];
    const message =
      kind === 'open-upgrade'
        ? {
            en: `“${title.en}” is not finalized, and blocks some other changes.`,
            zh: `“${title.zh}”尚未确认完成，期间无法进行部分其他变更。`,
          }
        : { en: `“${title.en}” is unfinished.`, zh: `“${title.zh}”尚未完成。` };
    const commands = waysOn(cluster.state, open)
      .operations.filter(({ operation }) => operation !== 'start')
      .flatMap(({ label, ...request }) => runWay(label, cluster, request));
    if (UPGRADES.includes(kind)) return { kind: 'upgrade', message, commands, isLeftBy: byUpgrade };
    const isLeftBy = ({ id }: Cause): boolean => id === run?.id;
    return { kind: run?.kind === 'setup' ? 'node-change' : kind, message, commands, isLeftBy };
  });

const restart: Source = async (cluster) => {
  const marks = await restartMarks(cluster.id);
  const aliases = marks.map(({ alias }) => alias);
  if (aliases.length === 0) return [];
  const message = {
    en: `The old configuration stays in use until a restart: ${aliases.join(', ')}.`,
    zh: `以下节点在重启前仍使用旧配置：${aliases.join('、')}。`,
  };
  const commands = isStandalone(cluster.state)
    ? runWay({ en: 'Restart, with downtime', zh: '停机重启' }, cluster, requestFor('restart'))
    : runWay({ en: 'Restart', zh: '重启' }, cluster, requestFor('rolling-restart', { aliases }));
  const revisions = await db().configRevision.findMany({
    where: { clusterId: cluster.id, number: { in: [...new Set(marks.map(({ revision }) => revision))] } },
    select: { runId: true },
  });
  const isLeftBy = ({ id }: Cause): boolean => revisions.some(({ runId }) => runId === id);
  return [{ kind: 'restart', message, commands, isLeftBy }];
};

const movedNodes: Source = async (cluster) => {
  const moves = await openMoves(cluster.id);
  if (moves.length === 0) return [];
  const names = await hostNames(moves.map(({ from }) => from));
  const hosts = [...new Set(moves.map(({ from }) => names.get(from.address) ?? from.address))];
  const message = {
    en: `Old copies of moved nodes are still on ${hosts.join(', ')}.`,
    zh: `${hosts.join('、')} 上仍保留着已迁移节点的旧副本。`,
  };
  const isAnyDown = cluster.state.nodes.some(
    (node) =>
      moves.some(({ alias }) => alias === node.alias) && !isRunning(node) && node.condition !== 'unknown',
  );
  const commands = isAnyDown
    ? []
    : runWay({ en: 'Delete them', zh: '删除旧副本' }, cluster, requestFor('move-finalize'));
  const carried = await db().run.findMany({
    where: { clusterId: cluster.id, kind: 'setup', steps: { some: { stageKey: 'carry' } } },
    select: { id: true },
  });
  return [
    { kind: 'moved-nodes', message, commands, isLeftBy: ({ id }) => carried.some((run) => run.id === id) },
  ];
};

/** What operations leave for a later step. */
export const changeSources: Source[] = [unfinished, restart, movedNodes];
