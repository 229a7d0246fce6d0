// What a file may not do, and what it may do only if the user confirms that it is not merely out of date.
import { deckCommand } from '@/lib/core/commands/deck-command';
import type { Site } from '@/lib/core/config/site';
import { finding } from '@/lib/core/findings/make-finding';
import type { LicenceFacts } from '@/lib/core/lint/facts';
import { below } from '@/lib/core/lint/version';
import type { Remedy, Text } from '@/lib/core/text';
import { specDifferences } from '../deploy/file/fields';
import type { DesiredChanges, Present } from './desired-changes';
import type { ChangesInput, FieldFinding } from './schemas';
import { pathFindings } from './settings';

const update = ({ en, zh, ...rest }: Remedy): Remedy => ({
  ...rest,
  en: `If the file is out of date, correct it: "deck export" shows the cluster as it is. ${en}`,
  zh: `如果文件已过时，请参照“deck export”的输出修正。${zh}`,
});

const fixed = (field: string, message: Text, way: Remedy): FieldFinding => ({
  ...finding.error('APPLY-UNSUPPORTED', { ...message, remedy: update(way) }),
  field,
});

function layoutFindings({ spec }: Present, target: DesiredChanges): FieldFinding[] {
  if (spec.ha !== target.spec.ha)
    return [
      fixed(
        'ha',
        { en: 'A file cannot turn high availability on or off.', zh: '不能通过文件启用或关闭高可用。' },
        {
          en: `To keep the controllers, write “ha: ${spec.ha}”. The key nodes must list every node; a short file uses extraNodes. To enable high availability, use the operation setup.`,
          zh: `如需保留现有控制节点，请写入“ha: ${spec.ha}”。nodes 须列出全部节点，简写文件请使用 extraNodes。如需启用高可用，请使用 setup 操作。`,
          targets: ['operation setup ha=true'],
        },
      ),
    ];
  return specDifferences(target.spec, spec)
    .filter(({ field, wanted, actual }) => /^nodes\.[^.]+$/.test(field) && wanted && actual)
    .map(({ field, wanted, actual }) =>
      fixed(
        field,
        {
          en: `The file has ${wanted}, the cluster has ${actual}. A file can change an existing node’s port, but not its host, role, compute group or zone.`,
          zh: `文件中为 ${wanted}，集群中为 ${actual}。文件可以修改已有节点的端口，但不能修改其主机、类型、计算组或 zone。`,
        },
        {
          en: 'To move a node, use the operation setup. If its host only gets another address, keep the old one in ssh.address.',
          zh: '如需迁移节点，请使用 setup 操作。若只是更换主机地址，请将原地址写入 ssh.address。',
          targets: ['operation setup remove add'],
        },
      ),
    );
}

function packageFindings({ package: pack }: ChangesInput, { context: { version } }: Present): FieldFinding[] {
  if (!pack?.version || !version || below(version, pack.version)) return [];
  return [
    fixed(
      'package',
      {
        en: `The cluster runs ${version}. The file names another package, which is not newer: ${pack.label}`,
        zh: `集群当前版本为 ${version}，文件指定了另一个版本不高于它的安装包：${pack.label}`,
      },
      {
        en: 'To undo an upgrade that is not finalized, roll it back.',
        zh: '如需撤销尚未确认完成的升级，请回退该升级。',
        targets: ['operation upgrade-rollback'],
      },
    ),
  ];
}

/** Returns the differences that no operation of `deck apply` can resolve. */
export function refusalsOf(input: ChangesInput, present: Present, target: DesiredChanges): FieldFinding[] {
  const options = (['limits', 'dedicatedUser'] as const).filter(
    (name) => input.options?.[name] !== undefined && present.options[name] === !input.options[name],
  );
  return [
    ...layoutFindings(present, target),
    ...pathFindings(target.spec, present.spec, target.edits),
    ...(target.upgrades ? packageFindings(input, present) : []),
    ...options.map((name) =>
      fixed(
        `options.${name}`,
        { en: 'Only a deployment sets this option.', zh: '此选项只能在部署时设置。' },
        { en: 'Otherwise leave out this key.', zh: '否则请去掉此键。' },
      ),
    ),
  ];
}

/** What users have taken back. */
export interface History {
  /** The nodes that the cluster has had. */
  nodes: Site[];
  /** The addresses and names of each known host. */
  hosts: string[][];
  /** The package of the last upgrade, if that was rolled back. */
  rolledBack?: string | undefined;
}

/** Ignores case, a final dot, and the short or hexadecimal forms of an IP address. */
const spelt = (host: string): string =>
  (URL.parse(`http://${host}`)?.hostname ?? host.toLowerCase()).replace(/\.$/, '');

/** Returns the earlier node whose alias, or address and port, a new node would get. */
function formerOf({ alias, host, port }: Site, { nodes, hosts }: History): Site | undefined {
  const own = spelt(host);
  const names = [own, ...hosts.flatMap((each) => (each.map(spelt).includes(own) ? each.map(spelt) : []))];
  return (
    nodes.find((each) => each.alias === alias) ??
    nodes.findLast((each) => each.port === port && names.includes(spelt(each.host)))
  );
}

/** A licence that allows more may expire sooner, as a commercial one does after the community's. */
function isLesser(next: LicenceFacts | undefined, now: LicenceFacts | undefined): boolean {
  if (!next || !now) return false;
  const day = (date = '9999'): string => date.replace(/\D/g, '');
  const gains = (['maxNodes', 'maxMemoryPerNodeGb', 'maxCoresPerNode'] as const).map(
    (key) => Number(next[key]) - Number(now[key]),
  );
  return (
    gains.some((gain) => gain < 0) ||
    (!gains.some((gain) => gain > 0) && day(next.expiration) < day(now.expiration))
  );
}

/** Returns a hazard for each change that would undo a user's decision. */
export function staleFindings(
  input: ChangesInput,
  present: Present,
  target: DesiredChanges,
  history: History,
): FieldFinding[] {
  const hazard = {
    accept: 'read',
    remedy: update({ en: 'Otherwise accept this hazard.', zh: '否则请接受此风险。' }),
  } as const;
  const found: FieldFinding[] = [];
  for (const node of target.nodes.add) {
    const { alias, host, port } = node;
    const former = formerOf(node, history)?.alias;
    if (!former) continue;
    const message =
      former === alias
        ? {
            en: `${alias} was removed from the cluster, and the file would add it again.`,
            zh: `${alias} 已从集群中移除，此文件会重新添加该节点。`,
          }
        : {
            en: `${former} was removed from ${host}:${port}, and the file would add ${alias} in its place.`,
            zh: `${former} 已从 ${host}:${port} 移除，此文件会在同一地址和端口添加 ${alias}。`,
          };
    found.push({
      ...finding.warning('APPLY-NODE-REMOVED', { ...message, ...hazard, alias }),
      field: `nodes.${alias}`,
    });
  }
  if (target.upgrades && history.rolledBack && history.rolledBack === input.package?.id) {
    const message = {
      en: `The upgrade to ${target.version} was rolled back, and the file would repeat it.`,
      zh: `到 ${target.version} 的升级已被回退，此文件会再次执行该升级。`,
    };
    found.push({ ...finding.warning('APPLY-ROLLED-BACK', { ...message, ...hazard }), field: 'package' });
  }
  if (isLesser(target.licence, present.context.licence)) {
    const message = {
      en: 'The file’s licence expires sooner or allows less than the cluster’s.',
      zh: '文件中的授权许可比集群当前的更早到期，或允许的资源更少。',
    };
    found.push({ ...finding.warning('APPLY-LESSER-LICENCE', { ...message, ...hazard }), field: 'licence' });
  }
  return found;
}

export const upgradeIsOpen = (to: string): FieldFinding =>
  finding.error('APPLY-UPGRADE-OPEN', {
    en: `The upgrade to ${to} is not finalized, so the nodes and the package cannot change yet.`,
    zh: `到 ${to} 的升级尚未确认完成，因此暂时不能变更节点和安装包。`,
    remedy: {
      en: 'Check the new version, then add --finalize or finalize the upgrade separately. After that, the upgrade cannot be rolled back.',
      zh: '请先验证新版本，再加上 --finalize，或单独确认完成该升级。此后该升级将无法回退。',
      targets: ['operation upgrade-finalize'],
    },
  });

export const unfinished = (runId: string, undo: string): FieldFinding =>
  finding.error('APPLY-UNFINISHED', {
    en: `Run ${runId} stopped halfway through a change that the file does not ask for.`,
    zh: `任务 ${runId} 中途停止，而文件并未要求该任务所做的变更。`,
    remedy: {
      en: `Finish it with "${deckCommand.resume(runId)}", or undo it with "${undo}". Then repeat this command.`,
      zh: `请执行“${deckCommand.resume(runId)}”完成该任务，或执行“${undo}”撤销，然后重新执行此命令。`,
    },
  });
