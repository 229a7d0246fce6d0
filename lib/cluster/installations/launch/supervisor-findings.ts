import type { NodeArgs } from '@/lib/cluster/records/node';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import type { Remedy, Text } from '@/lib/core/text';
import { about } from './finding-subject';
import type { Inspection } from './inspect';
import { ancestorsOf, isWorkerRow, type TableRow } from './process-table';

const namesIn = (rows: TableRow[]) =>
  rows.map(({ alias, mode, pid }) => alias ?? `${mode} (${pid})`).join(', ');

/** Returns why supervisord cannot stop this node alone and safely. Pure. */
export function supervisorBlockers(
  node: NodeArgs,
  { supervision, table, pid }: Inspection,
  stopped: string[],
): Finding[] {
  if (!supervision) return [];
  const { program, child, asGroup, stopSignal } = supervision;
  const blocker = (why: Text, remedy: Remedy) => [
    finding.error('LAUNCH-SUPERVISOR', {
      en: `supervisord runs ${node.alias} on ${node.address} as “${program}”. ${why.en}`,
      zh: `${node.address} 上的 ${node.alias} 由 supervisord 以“${program}”运行。${why.zh}`,
      ...about(node),
      remedy,
    }),
  ];
  if (!supervision.reachable)
    return blocker(
      {
        en: 'Deck cannot use supervisorctl on this host. Stopping the node’s process directly would not work, because supervisord would restart it.',
        zh: 'Deck 无法在该主机上使用 supervisorctl。直接停止节点进程也无效，因为 supervisord 会将其重新拉起。',
      },
      {
        en: 'Give the host an SSH credential that can use sudo or access the supervisord socket. Then check that supervisorctl works.',
        zh: '请为该主机配置具有 sudo 权限或可访问 supervisord 套接字的凭据，并确认 supervisorctl 可用。',
      },
    );
  if (supervision.unread)
    return blocker(
      {
        en: `Deck cannot tell which signal supervisord would send, or to which processes, because it cannot read its configuration (${supervision.unread}).`,
        zh: `Deck 无法读取 supervisord 的配置（${supervision.unread}），因此无法确定它会向哪些进程发送何种信号。`,
      },
      {
        en: 'Let Deck’s user read the file with this [program] section, or give the host an SSH credential that can use sudo.',
        zh: '请允许 Deck 所用的用户读取包含该 [program] 段的文件，或为主机配置可使用 sudo 的 SSH 凭据。',
      },
    );
  const servers = table.filter((row) => row.mode && row.pid !== pid);
  const siblings = servers.filter((row) => !isWorkerRow(row) && ancestorsOf(table, row.pid).includes(child));
  if (siblings.length > 0)
    return blocker(
      {
        en: `The same [program] section in supervisord also runs ${namesIn(siblings)}, so the nodes cannot be stopped separately.`,
        zh: `supervisord 的同一个 [program] 还运行着 ${namesIn(siblings)}，因此无法单独停止其中的节点。`,
      },
      {
        en: 'Give each controller and agent its own [program] section in the supervisord configuration.',
        zh: '请为每个控制节点和代理节点单独配置 [program]。',
      },
    );
  const hit = servers.filter(
    (row) => asGroup && row.group === child.group && !stopped.includes(row.alias ?? ''),
  );
  if (hit.length > 0)
    return blocker(
      {
        en: `Because stopasgroup=true is set in supervisord, stopping this node also stops ${namesIn(hit)}.`,
        zh: `由于 supervisord 设置了 stopasgroup=true，停止该节点会同时停止 ${namesIn(hit)}。`,
      },
      {
        en: 'supervisord cannot stop this node without stopping other nodes. Select those nodes too when you stop or restart this one.',
        zh: '停止或重启该节点时，请同时选中会被 supervisord 一并停止的其他节点。',
      },
    );
  if (!/^(TERM|INT|15|2)$/.test(stopSignal))
    return blocker(
      {
        en: `supervisord stops the node with SIG${stopSignal}, which skips the safe shutdown.`,
        zh: `supervisord 使用 SIG${stopSignal} 停止节点，会跳过安全关机流程。`,
      },
      {
        en: 'Set stopsignal=TERM in the node’s [program] section of the supervisord configuration.',
        zh: '请在 supervisord 配置中该节点的 [program] 段设置 stopsignal=TERM。',
      },
    );
  return [];
}

/** Returns the warning for a program whose stop settings on disk may not be the ones in effect. */
export function unloadedEdits(node: NodeArgs, group: string): Finding {
  return finding.warning('LAUNCH-SUPERVISOR-EDITED', {
    en: `supervisord has not loaded your changes to the configuration of ${node.alias}. It will stop and start the node with the old settings, including the old stopwaitsecs.`,
    zh: `supervisord 尚未加载对 ${node.alias} 的配置所做的修改，仍会按旧配置（包括旧的 stopwaitsecs）启停该节点。`,
    ...about(node),
    remedy: {
      en: `To load the changes, stop the node in Deck, then run “supervisorctl update ${group}” on the host. If that does not start the node, start it in Deck.`,
      zh: `如需加载修改，请先在 Deck 中停止该节点，再在主机上执行“supervisorctl update ${group}”。若节点未随之启动，请在 Deck 中启动。`,
    },
  });
}

/** Returns the warning that supervisord would kill the data nodes of an agent that exits slowly. Pure. */
export function groupKillFindings(
  node: NodeArgs,
  { supervision, table, pid }: Inspection,
  stopped: string[],
): Finding[] {
  if (!supervision?.killAsGroup || supervision.asGroup) return [];
  const hit = table.filter(
    (row) =>
      row.mode &&
      row.pid !== pid &&
      row.group === supervision.child.group &&
      !stopped.includes(row.alias ?? ''),
  );
  if (hit.length === 0) return [];
  return [
    finding.warning('LAUNCH-SUPERVISOR-KILL', {
      en: `killasgroup=true is set in supervisord. If ${node.alias} takes more than ${supervision.stopWaitSeconds} s to exit, supervisord also kills ${namesIn(hit)}, without a safe shutdown.`,
      zh: `supervisord 设置了 killasgroup=true。若 ${node.alias} 在 ${supervision.stopWaitSeconds} 秒内未退出，supervisord 会连同 ${namesIn(hit)} 一起强制结束，不经过安全关机流程。`,
      ...about(node),
      remedy: {
        en: 'Select those nodes too when you stop or restart this one, or remove killasgroup from its [program] section.',
        zh: '停止或重启该节点时请同时选中这些节点，或从其 [program] 段中删除 killasgroup。',
      },
      accept: 'read',
    }),
  ];
}
