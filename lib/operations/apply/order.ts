import { effectOf } from '@/lib/cluster/revisions/restart-needs';
import type { ConfigDocument } from '@/lib/core/config/document';
import { hideSecrets } from '@/lib/core/config/secret-values';
import type { Text } from '@/lib/core/text';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { specDifferences } from '../deploy/file/fields';
import { recommendMethod } from '../upgrade/recommend';
import { changesNodes, type DesiredChanges, errorsWith, type Present, phasesOf } from './desired-changes';
import type { Progress } from './progress';
import type { Change, ChangesInput } from './schemas';
import { type Edit, edited, removedBy } from './settings';

export interface Facts {
  input: ChangesInput;
  present: Present;
  target: DesiredChanges;
  progress: Progress;
  /** The config files on the hosts, if any is edited. */
  live: (ConfigDocument & { hash: string })[];
  /** Running nodes that have not loaded their saved settings. */
  stale: string[];
  /** The upgrade that is not finalized. */
  open?: { id: string; to: string } | undefined;
  now: Date;
}

const HOUR_MS = 3_600_000;
const when = (condition: unknown, change: Change): Change[] => (condition ? [change] : []);
const dependent = (changes: Change[], condition: unknown = true): Change[] =>
  condition ? changes.map((change) => ({ ...change, dependent: true })) : changes;

function configure({ input, live, progress }: Facts, edits: Edit[]): Change[] {
  const documents = live
    .filter(({ key }) => edits.some(({ document }) => document === key))
    // The response holds no secret but those that the caller sent. The operation puts the others back.
    .map((each) => ({ key: each.key, baseHash: each.hash, text: edited(hideSecrets(each), edits).text }));
  const { restart, online, note } = input;
  return when(edits.length > 0, {
    operation: 'configure',
    title: { en: 'Change parameters', zh: '修改参数' },
    // No further node stops until those that are down are back.
    input:
      documents.length > 0
        ? { documents, restart: progress.down?.length ? 'later' : restart, online, note }
        : undefined,
    differences: [...new Map(edits.map(({ difference }) => [difference.field, difference])).values()],
    removes: removedBy(edits),
  });
}

/** Returns the starts and restarts that are still due after these edits and their own restarts. */
function starts(
  { input, progress: { down = [] }, stale: marked, present: { spec, documents } }: Facts,
  edits: Edit[],
): Change[] {
  const after = documents.map((each) => edited(each, edits));
  const restarted = input.online || down.length > 0 ? [] : effectOf(documents, after).restart;
  const stale = marked.filter((alias) => !restarted.some((node) => node.alias === alias));
  const { rolling } = capabilitiesOf(spec);
  const start = when(down.length > 0, {
    operation: 'start',
    title: {
      en: `Start the nodes that a run left stopped: ${down.join(', ')}`,
      zh: `启动此前任务未能启动的节点：${down.join('、')}`,
    },
    input: { aliases: down, startAgents: true },
    differences: [],
  });
  const restart = when(stale.length > 0, {
    operation: rolling ? 'rolling-restart' : 'restart',
    title: {
      en: `Restart to load saved parameters: ${stale.join(', ')}`,
      zh: `重启以加载已保存的参数：${stale.join('、')}`,
    },
    input: rolling ? { aliases: stale } : {},
    differences: [],
  });
  return dependent([...start, ...restart], edits.length > 0);
}

function setup({ input: { restart, note = '' }, present, target: { spec, nodes } }: Facts): Change[] {
  const aliases = [...nodes.add.map(({ alias }) => alias), ...nodes.remove];
  return when(aliases.length > 0, {
    operation: 'setup',
    title: { en: 'Change nodes', zh: '变更节点' },
    input: { ...nodes, start: true, restart, note },
    differences: specDifferences(spec, present.spec).filter(({ field }) =>
      aliases.includes(field.split('.')[1] ?? ''),
    ),
    removes: nodes.remove,
  });
}

function upgrade({ input, present, target: { spec, version, upgrades } }: Facts): Change[] {
  if (!upgrades || !input.package) return [];
  const { id: packageId, label } = input.package;
  const from = present.context.version;
  const method =
    input.method ??
    recommendMethod({ spec, nodes: [], lacksReplicas: false }, from ?? version, version).method;
  const title: Text =
    method === 'rolling'
      ? { en: 'Upgrade one host at a time', zh: '逐台主机滚动升级' }
      : { en: 'Upgrade, with every node stopped', zh: '停止全部节点并升级' };
  const differences = [{ field: 'package', wanted: label, actual: from }];
  return [{ operation: 'upgrade', title, input: packageId ? { packageId, method } : undefined, differences }];
}

const licence = ({ input: { licence: wanted }, present, target }: Facts): Change[] =>
  when(target.licence, {
    operation: 'licence',
    title: { en: 'Replace the licence', zh: '更换授权许可' },
    input: wanted?.id
      ? { licenceId: wanted.id, restart: capabilitiesOf(present.spec).rolling ? 'rolling' : 'full' }
      : undefined,
    differences: [
      { field: 'licence', wanted: wanted?.label, actual: present.context.cluster?.licence?.fileName },
    ],
  });

function options({ input, present, now }: Facts): Change[] {
  const change = (
    name: 'services' | 'metadataBackups',
    on: boolean,
    rest: Omit<Change, 'differences'>,
  ): Change[] => {
    const field = `options.${name}`;
    const differences = [{ field, wanted: String(on), actual: String(!on) }];
    return when(input.options?.[name] === on && present.options[name] === !on, {
      ...rest,
      differences,
      removes: on ? [] : [field],
    });
  };
  // A backup that started at once would hold up the next change.
  const startAt = new Date((Math.ceil(now.getTime() / HOUR_MS) + 1) * HOUR_MS).toISOString();
  return [
    ...change('services', true, {
      operation: 'services-install',
      title: { en: 'Install services', zh: '安装系统服务' },
      input: {},
    }),
    ...change('services', false, {
      operation: 'services-remove',
      title: { en: 'Remove services', zh: '移除系统服务' },
      input: {},
    }),
    ...change('metadataBackups', true, {
      operation: 'backup-schedule',
      title: { en: 'Schedule metadata backups', zh: '启用元数据定时备份' },
      input: { enabled: true, startAt },
    }),
    ...change('metadataBackups', false, {
      operation: 'backup-schedule',
      title: { en: 'Stop scheduled metadata backups', zh: '停用元数据定时备份' },
      input: { enabled: false },
    }),
  ];
}

const finalize = (to: string, upgradeId?: string): Change => ({
  operation: 'upgrade-finalize',
  title: {
    en: `Finalize the upgrade to ${to}, which ends the way back`,
    zh: `确认完成到 ${to} 的升级，此后无法回退`,
  },
  input: upgradeId ? { upgradeId } : undefined,
  differences: [],
});

/** Returns whether the file asks for something that the open upgrade blocks. */
export const isHeldByUpgrade = ({ open, target, progress }: Facts): boolean =>
  open !== undefined && (changesNodes(target.nodes) || (target.upgrades && progress.covers !== 'upgrade'));

function needsLicenceFirst({ present, target, progress, now }: Facts): boolean {
  const old = present.context.licence;
  if (!target.licence) return false;
  if (!old || progress.down?.length) return true;
  const hasExpired = (old.expiration ?? '9999').replaceAll('.', '-') <= now.toISOString();
  return hasExpired || errorsWith(present, { ...target, licence: old }).length > 0;
}

/** Returns the changes in a safe order. All that an open upgrade blocks comes before the upgrade. Pure. */
export function changesOf(facts: Facts): Change[] {
  const { input, present, target, progress, open } = facts;
  const { first, afterNodes, afterUpgrade } = phasesOf(present, target);
  const needsLicence = needsLicenceFirst(facts);
  // Which nodes a licence counts is unconfirmed, so one that allows more goes first even if no check demands it.
  const allowsMore = Number(target.licence?.maxNodes) > Number(present.context.licence?.maxNodes);
  const licenceFirst = needsLicence || (allowsMore && target.nodes.add.length > 0);
  const isHeld = isHeldByUpgrade(facts);
  const needsEdits = (part: Partial<DesiredChanges>): boolean =>
    first.length > 0 && errorsWith(present, part).length > 0;
  const isReshaped =
    target.nodes.add.some(({ role }) => role !== 'computenode') || target.nodes.remove.length > 0;
  const afterStarts = [
    ...(isHeld && open ? [finalize(open.to, open.id)] : []),
    ...dependent(setup(facts), isHeld || needsEdits({ nodes: target.nodes })),
    ...dependent(configure(facts, afterNodes)),
    ...dependent(
      upgrade(facts),
      isHeld || (isReshaped && input.method === 'rolling') || needsEdits({ version: target.version }),
    ),
    ...dependent(configure(facts, afterUpgrade)),
    ...(licenceFirst
      ? []
      : dependent(
          licence(facts),
          target.licence && errorsWith(present, { licence: target.licence }).length > 0,
        )),
    ...options(facts),
  ];
  const rest = [...configure(facts, first), ...starts(facts, first), ...afterStarts];
  const all = licenceFirst ? [...licence(facts), ...dependent(rest, needsLicence)] : rest;
  if (input.finalize && target.upgrades) all.push(finalize(target.version));
  else if (input.finalize && open && !isHeld) all.push(finalize(open.to, open.id));
  const { finish, covers, down } = progress;
  if (!finish) return dependent(all, down?.length);
  const { differences = [], removes } = all.find(({ operation }) => operation === covers) ?? {};
  // A cluster that is halfway through a run says little about the later changes.
  const later = all
    .filter(({ operation }) => operation !== covers)
    .map((change) => ({ ...change, input: undefined }));
  return [{ ...finish, differences, removes }, ...later];
}
