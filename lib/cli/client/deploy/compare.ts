import type { Draft } from '@/lib/api/requests/drafts';
import { NOT_IN_EFFECT } from '@/lib/cluster/revisions/compare';
import { deckCommand } from '@/lib/core/commands/deck-command';
import { AppError } from '@/lib/core/errors/errors';
import type { Environment } from '@/lib/core/names/cluster-environment';
import { type Remedy, targetsOf } from '@/lib/core/text';
import type { Comparison } from '@/lib/operations/deploy/file/compare';
import type { Difference } from '@/lib/operations/deploy/file/fields';
import { operationCommand } from '../../advice/commands';
import { wantedHosts } from '../../cluster-file/logins';
import type { Context } from '../context';
import { findHosts } from '../ensure-hosts';
import { EXIT, type Failure, failure } from '../failure';
import { refuseMovedHosts } from '../moved-hosts';
import { type Artifact, labelOf, type Stored } from './artifacts';
import { policyDifferences } from './policies';
import type { Wanted } from './wanted';

/** A cluster or draft in Deck, compared with the file. */
export type Existing = Draft & Comparison;

async function artifactDifferences(
  { kind, label, omitted, matches }: Artifact,
  id: string | undefined,
  { api }: Context,
): Promise<Difference[]> {
  if (omitted) return [];
  const stored = (await api.list<Stored>(`/${kind}s`)).find((each) => each.id === id);
  return stored && matches(stored) ? [] : [{ field: kind, wanted: label, actual: stored && labelOf(stored) }];
}

/** A file without the key leaves the stored environment alone. */
export function environmentDifferences({ file }: Wanted, actual: Environment | undefined): Difference[] {
  const wanted = file.environment;
  return wanted && wanted !== actual ? [{ field: 'environment', wanted, actual }] : [];
}

async function hostDifferences(
  wanted: Wanted,
  { hostList, deployed }: Draft,
  context: Context,
): Promise<Difference[]> {
  const hosts = wantedHosts(wanted);
  const found = await findHosts(hosts, context);
  if (deployed && found.includes(undefined)) await refuseMovedHosts(hosts, wanted.name, context);
  return hosts.flatMap(({ address, port, hostKey }, index): Difference[] => {
    const host = found[index];
    if (!host || !hostList.some(({ id }) => id === host.id))
      return [{ field: `hosts.${index}`, wanted: port ? `${address}:${port}` : address }];
    // A draft's keys are checked against the hosts themselves.
    return deployed && hostKey && hostKey !== host.hostKey
      ? [{ field: `hosts.${index}.hostKey`, wanted: hostKey, actual: host.hostKey }]
      : [];
  });
}

/** Reads a cluster and finds where it differs from the file. Changes nothing. */
export async function compare(wanted: Wanted, id: string, context: Context): Promise<Existing> {
  const { spec, fit, installDir, password: adminPassword } = wanted;
  const draft = await context.api.get<Draft>(`/clusters/${id}/draft`);
  const comparison = await context.api.query<Comparison>(`/clusters/${id}/compare`, {
    spec,
    fit,
    numbered: wanted.numbered,
    installDir,
    adminPassword,
    options: wanted.file.options,
  });
  const differences = [
    ...environmentDifferences(wanted, draft.environment),
    ...(await artifactDifferences(wanted.package, draft.packageId, context)),
    ...(await artifactDifferences(wanted.licence, draft.licenceId, context)),
    ...(await hostDifferences(wanted, draft, context)),
    ...comparison.differences,
    ...(await policyDifferences(wanted, id, context)),
  ];
  return { ...draft, ...comparison, differences };
}

export function differenceLines({ source }: Wanted, { differences }: Existing, { out }: Context): string[] {
  return differences.map(({ field, wanted, actual }) => {
    const text =
      wanted === actual
        ? { en: 'the cluster has a different secret', zh: '集群中的机密值与此不同' }
        : {
            en: `the file has ${wanted ?? 'none'}, the cluster has ${actual ?? 'none'}`,
            zh: `文件中为 ${wanted ?? '（无）'}，集群中为 ${actual ?? '（无）'}`,
          };
    return `${source.at(field)}: ${out.t(text)}`;
  });
}

/** How to change the parts of a deployed cluster that `deck apply` leaves alone. */
const WAYS: [field: RegExp, way: Remedy][] = [
  [
    /hostKey$/,
    {
      en: 'To trust another host key, accept it on the Hosts page of the web console.',
      zh: '如需信任其他主机密钥，请在 Web 控制台的“主机”页接受。',
      targets: ['POST /hosts/{hostId}/key/accept'],
    },
  ],
  [
    /^adminPassword/,
    {
      en: 'To change the cluster’s password, use its Data → Accounts page in the web console.',
      zh: '如需修改集群的密码，请前往 Web 控制台中该集群的“数据 → 账户”页。',
      targets: ['POST /clusters/{clusterId}/account/password'],
    },
  ],
];

const ON_DISK: Remedy = {
  en: 'An edit on a controller’s disk has no effect. Adopt or restore it under Config → Drift in the web console.',
  zh: '控制节点磁盘上的修改并未生效。请在 Web 控制台的“配置 → 配置漂移”中采纳或还原。',
  targets: ['page drift'],
};

/** The fields that `deck apply` does not change by themselves. A new host comes with its nodes. */
export const NOT_APPLIED = /^(installDir|adminPassword|hosts\.\d+(\.hostKey)?)$/;

function remedies({ name, deployed, differences, drift, createdBy }: Existing, file: string): Remedy[] {
  if (!deployed)
    return [
      {
        en: `${createdBy} created this draft. Choose another name, or add --force to replace the draft.`,
        zh: `此草稿由 ${createdBy} 创建。请改用其他名称，或加上 --force 覆盖草稿。`,
      },
    ];
  const ways = WAYS.flatMap(([pattern, way]) =>
    differences.some(({ field }) => pattern.test(field)) ? way : [],
  );
  const rescan = operationCommand('rescan', { cluster: name });
  const edited = {
    en: `Undo the edits that were made outside Deck, or review and adopt them: ${rescan}`,
    zh: `请撤销在 Deck 之外所做的修改，或查看并采纳这些修改：${rescan}`,
  };
  const general = {
    en: 'If the file is out of date, correct it or get the current one with "deck export". For a second cluster, use another name.',
    zh: '如果文件已过时，请修正文件，或用“deck export”导出当前文件。如需部署另一个集群，请改用其他名称。',
  };
  const apply = {
    en: `"deck deploy" never changes a deployed cluster. To make these changes: ${deckCommand.apply(file)}`,
    zh: `“deck deploy”不会变更已部署的集群。如需应用这些变更：${deckCommand.apply(file)}`,
  };
  return [
    ...(differences.some(({ field }) => !NOT_APPLIED.test(field)) ? [apply] : []),
    ...(differences.length > 0 ? [general] : []),
    ...ways,
    ...(drift.some((entry) => !entry.endsWith(NOT_IN_EFFECT)) ? [edited] : []),
    ...(drift.some((entry) => entry.endsWith(NOT_IN_EFFECT)) ? [ON_DISK] : []),
  ];
}

/** The error that says where a cluster differs from the file, and what to do. */
export function differs(
  wanted: Wanted,
  existing: Existing,
  context: Context,
  todo = remedies(existing, wanted.source.file),
): Failure {
  const outside = context.out.t({ en: 'edited outside Deck', zh: '已在 Deck 之外被修改' });
  const error = new AppError('CLUSTER-FILE-DIFFERS', {
    en: `The cluster ${existing.name} differs from the file.`,
    zh: `集群 ${existing.name} 与文件不一致。`,
    seen: [
      ...differenceLines(wanted, existing, context),
      ...existing.drift.map((entry) => `${entry}: ${outside}`),
    ].join('\n'),
    remedy: {
      en: todo.map(({ en }) => en).join('\n'),
      zh: todo.map(({ zh }) => zh).join('\n'),
      ...targetsOf(...todo),
    },
  });
  return failure(error, EXIT.rejected);
}
