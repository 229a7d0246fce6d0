import 'server-only';
import { restartMarks } from '@/lib/cluster/revisions/restart-marks';
import { isStandalone } from '@/lib/core/topology/roles';
import { openMoves } from '@/lib/operations/nodes/finalize';
import type { UnfinishedKind } from '@/lib/state/operation-table';
import { waysOn } from '@/lib/state/ways-on';
import { requestFor, runWay, type Source } from './item';

const UPGRADES: UnfinishedKind[] = ['open-upgrade', 'upgrade', 'rollback'];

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
    if (UPGRADES.includes(kind)) return { kind: 'upgrade', message, commands };
    return { kind: run?.kind === 'setup' ? 'node-change' : kind, message, commands };
  });

const restart: Source = async (cluster) => {
  const aliases = (await restartMarks(cluster.id)).map(({ alias }) => alias);
  if (aliases.length === 0) return [];
  const message = {
    en: `The old configuration stays in use until a restart: ${aliases.join(', ')}.`,
    zh: `以下节点在重启前仍使用旧配置：${aliases.join('、')}。`,
  };
  const commands = isStandalone(cluster.state)
    ? runWay({ en: 'Restart, with downtime', zh: '停机重启' }, cluster, requestFor('restart'))
    : runWay({ en: 'Restart', zh: '重启' }, cluster, requestFor('rolling-restart', { aliases }));
  return [{ kind: 'restart', message, commands }];
};

const movedNodes: Source = async (cluster) => {
  const moves = await openMoves(cluster.id);
  const hosts = [...new Set(moves.map(({ from }) => from.address))];
  if (hosts.length === 0) return [];
  const message = {
    en: `Old copies of moved nodes are still on ${hosts.join(', ')}.`,
    zh: `${hosts.join('、')} 上仍保留着已迁移节点的旧副本。`,
  };
  const commands = moves.flatMap(({ alias, from: { address: from } }) =>
    runWay(
      { en: `Delete the old copy of ${alias} on ${from}`, zh: `删除 ${alias} 在 ${from} 上的旧副本` },
      cluster,
      requestFor('move-finalize', { alias, from }),
    ),
  );
  return [{ kind: 'moved-nodes', message, commands }];
};

/** What operations leave for a later step. */
export const changeSources: Source[] = [unfinished, restart, movedNodes];
