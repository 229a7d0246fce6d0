// The stored findings about backup files, hosts, containers, configuration, services, compatibility and the inspection.

import { hostsChanged } from '@/lib/alerts/checks/health-only/nodes';
import { featureState, featuresOf } from '@/lib/cluster/compatibility/features';
import { disabledFindings, oldVersionFindings } from '@/lib/cluster/compatibility/findings';
import {
  describeFailedReader,
  failuresIn,
  type ReaderTest,
  readers,
  WEB_WORKER_REMEDY,
} from '@/lib/core/dolphindb/readers';
import { isAboutPlannedUse } from '@/lib/core/errors/host-codes';
import { callAndReply } from '@/lib/core/findings/cannot-tell';
import { finding } from '@/lib/core/findings/make-finding';
import { groupBy } from '@/lib/core/group-by';
import type { Text } from '@/lib/core/text';
import { holdsData } from '@/lib/core/topology/roles';
import type { HealthFacts } from '../facts';
import { CHECKS } from '../inspection/checks';
import { type CheckState, fromFinding, oldest, type Problem, type Source } from '../problem';

/** The inspection and the licence alerts report these from newer evidence. */
const REPORTED_ELSEWHERE = ['V-RES-12', 'V-LIC-01', 'V-LIC-02'];

const timeOf = (iso: string | undefined): number | undefined => (iso ? Date.parse(iso) : undefined);
const noClock: Text = { en: 'The host’s clock has not been read.', zh: '未读取到该主机的时钟。' };

function backupFileSource({ scene }: HealthFacts): Source {
  const { at = scene.now, backups = [] } = scene.facts.probes?.readiness ?? {};
  const problems = backups.map((found) => fromFinding(found, { area: 'backups', href: 'backups', at }));
  return { problems, checks: [] };
}

function hostSource({ hosts }: HealthFacts): Source {
  const listed = hosts.map((host) => ({
    ...host,
    place: { subject: host.address, href: `/hosts/${host.id}` },
  }));
  const clocks: CheckState = {
    name: 'clocks',
    at: oldest(hosts.flatMap(({ clockAt }) => clockAt ?? [])),
    gaps: listed.flatMap(({ clockAt, error, place }) =>
      clockAt ? [] : [{ ...place, why: error ?? noClock }],
    ),
  };
  return {
    problems: listed.flatMap(({ findings, at, place }) =>
      findings
        // The last installation that was planned on the host may be another cluster's.
        .filter(({ rule }) => !isAboutPlannedUse(rule) && !REPORTED_ELSEWHERE.includes(rule))
        .map((found) => fromFinding(found, { area: 'hosts', at, ...place })),
    ),
    checks: [
      {
        name: 'hosts',
        at: oldest(hosts.map(({ at }) => at)),
        gaps: listed.flatMap(({ error, place }) => (error ? [{ ...place, why: error }] : [])),
      },
      ...(hosts.length > 1 ? [clocks] : []),
    ],
  };
}

const CONTAINERS: Record<string, { title: Text; href: string }> = {
  'CONTAINER-DATA-INSIDE': {
    title: { en: 'Data is inside a container', zh: '数据存放在容器内部' },
    href: 'health#move-data',
  },
  'CONTAINER-FOREIGN': {
    title: { en: 'A node runs in another project’s container', zh: '节点运行在其他项目的容器中' },
    href: '',
  },
  'CONTAINER-COMPOSE': {
    title: { en: 'Docker Compose reports an error', zh: 'Docker Compose 报错' },
    href: '/hosts',
  },
  'CONTAINER-IMAGE': {
    title: { en: 'The image was changed outside Deck', zh: '镜像已在 Deck 之外被更改' },
    href: 'upgrade',
  },
  'CONTAINER-FILES': {
    title: { en: 'Files exist only in a container', zh: '部分文件仅存在于容器中' },
    href: '/hosts',
  },
};

function containerSource({ containers }: HealthFacts): Source {
  if (!containers) return { problems: [], checks: [] };
  const { at, findings, unread } = containers;
  return {
    problems: findings.map((found) =>
      fromFinding(found, {
        area: 'containers',
        at,
        href: '',
        names: found.seen?.split('\n'),
        ...CONTAINERS[found.rule],
      }),
    ),
    checks: [{ name: 'containers', at, gaps: unread }],
  };
}

function configSource({ findings, drift, scene }: HealthFacts): Source {
  const { unlistedHosts = [] } = scene.state;
  const at = timeOf(drift.checkedAt);
  // With the files of a replaced host among them, the checks would advise adding it back.
  if (unlistedHosts.length > 0)
    return {
      problems: [],
      checks: [{ name: 'configuration', at, gaps: [{ subject: '', why: hostsChanged(unlistedHosts) }] }],
    };
  return {
    problems: findings
      // The other notes explain the files. This one says that a disk failure loses data.
      .filter(
        ({ rule, severity }) =>
          (severity !== 'info' || rule === 'V-REP-04') && !REPORTED_ELSEWHERE.includes(rule),
      )
      .map((found) =>
        fromFinding(found, {
          area: 'configuration',
          at,
          href: 'config/findings',
          ...(found.file && { names: [found.message.en] }),
        }),
      ),
    checks: [{ name: 'configuration', at, gaps: drift.problems.map((why) => ({ subject: '', why })) }],
  };
}

function serviceSource({ boot }: HealthFacts): Source {
  const place = { area: 'services', at: boot?.at, href: 'services' } as const;
  const first = {
    title: { en: 'Will not start after a reboot', zh: '主机重启后不会自动启动' },
    nextStep: true,
  };
  return {
    problems:
      boot?.findings.map((found) =>
        fromFinding(found, { ...place, ...(found.rule === 'SERVICES-NOT-AT-BOOT' && first) }),
      ) ?? [],
    checks: [{ name: 'services', at: boot?.at, gaps: boot?.unread ?? [] }],
  };
}

function readerProblems(test: ReaderTest | undefined): Problem[] {
  return failuresIn(test).map(({ reader, seen = '' }) => {
    const { call } = readers[reader];
    const failure = { ...describeFailedReader({ reader }), seen: callAndReply({ call, seen }) };
    const isShared = reader === 'workers';
    const found = isShared
      ? finding.warning('WEB-WORKER-SHARED', { ...failure, remedy: WEB_WORKER_REMEDY })
      : finding.warning('READER-FAILED', failure);
    return fromFinding(found, {
      area: 'compatibility',
      title: isShared
        ? { en: 'Deck’s queries share one web worker', zh: 'Deck 的查询共用一个 Web 工作线程' }
        : { en: 'Deck cannot read some of the server’s replies', zh: 'Deck 无法解读服务器的部分返回结果' },
      at: timeOf(test?.at),
      names: [reader],
      href: 'upgrade/compatibility',
    });
  });
}

function compatibilitySource({ compatibility: report, readerTest }: HealthFacts): Source {
  const at = timeOf(report?.checkedAt);
  const place = { area: 'compatibility', at, level: 'warning' } as const;
  const why = { en: 'No data node responded to the last check.', zh: '上次检查时没有数据节点响应。' };
  return {
    problems: [
      ...oldVersionFindings(report?.nodes.map(({ version }) => version) ?? []).map((found) =>
        fromFinding(found, { ...place, href: 'upgrade' }),
      ),
      ...readerProblems(readerTest),
      ...featuresOf(report)
        .filter((name) => !featureState(report, name).expected)
        .flatMap((name) =>
          disabledFindings(report, name).map((found) =>
            fromFinding(found, { ...place, names: [name], href: 'upgrade/compatibility' }),
          ),
        ),
    ],
    checks: [
      {
        name: 'compatibility',
        at,
        gaps: report && !report.nodes.some(holdsData) ? [{ subject: '', why }] : [],
      },
    ],
  };
}

function inspectionSource({ inspection = [] }: HealthFacts): Source {
  const missed = inspection.flatMap(({ title, notChecked }) => (notChecked ? [{ title, notChecked }] : []));
  // One node that is down affects many checks.
  const gaps = [...groupBy(missed, ({ notChecked }) => notChecked.en).values()].map((same) => ({
    subject: '',
    why: {
      en: `${same.map(({ title }) => title.en).join(', ')}: ${same[0]?.notChecked.en}`,
      zh: `${same.map(({ title }) => title.zh).join('、')}：${same[0]?.notChecked.zh}`,
    },
  }));
  return {
    problems: inspection.flatMap(({ id, title, findings, checkedAt, page }) =>
      findings.map((found) =>
        fromFinding(found, {
          area: 'inspection',
          nature: CHECKS.find((check) => check.id === id)?.nature,
          title,
          at: timeOf(found.seenAt ?? checkedAt),
          subject: found.alias ?? found.host ?? found.subject ?? '',
          href: page,
          ...(found.subject && { names: [found.subject] }),
        }),
      ),
    ),
    checks: [{ name: 'inspection', at: oldest(inspection.map(({ checkedAt }) => timeOf(checkedAt))), gaps }],
  };
}

export const findingSources = [
  backupFileSource,
  hostSource,
  containerSource,
  configSource,
  serviceSource,
  compatibilitySource,
  inspectionSource,
];
