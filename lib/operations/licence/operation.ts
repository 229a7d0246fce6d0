import 'server-only';
import { z } from 'zod';
import { contextOf, type ResolvedCluster } from '@/lib/cluster/records/resolve-cluster';
import type { OperateFacts } from '@/lib/cluster/rollout/operate-facts';
import type { Finding } from '@/lib/core/findings/finding';
import { finding } from '@/lib/core/findings/make-finding';
import { capabilitiesOf } from '@/lib/core/topology/roles';
import { parseLicence } from '@/lib/inventory/licences/parse';
import { candidateTerms, commonTerms, type LicenceTerms } from '@/lib/inventory/licences/terms';
import { licenceContent } from '@/lib/operations/shared/sources';
import { operate } from '@/lib/operations/start-stop/operation';
import { db } from '@/lib/platform/db/client';
import { stepsOf } from '@/lib/runs/find-steps';
import type { PlanSummary } from '@/lib/runs/outline-view';
import { type DescribeResult, to } from '@/lib/runs/result';
import type { ReviewContext } from '@/lib/runs/review-context';
import { electionRefusals } from '@/lib/safety/skipped-hosts/findings';
import { aliasesOn, type SkippedHost, skippedStages } from '@/lib/safety/skipped-hosts/skip';
import type { Case, Operation } from '../operation';
import { clusterLicences } from './gather-facts';
import { inContainers, oneByOneFindings } from './image-licence';
import { inspectLicence } from './inspect-licence';
import { licenceStages } from './plan';
import { type LicencePrediction, predictLicence } from './predict';
import { recordLicence, replaceLicence } from './replace-licence';
import { withKnownRestarts } from './restart-needed';
import { spares } from './spares';
import { cannotRoll, skipFindings, skippedOf } from './unreachable';
import { updateLicences } from './update-licences';
import { verifyLicences } from './verify-licences';
import type { ClusterLicences } from './view';

const Input = z.object({
  clusterId: z.string().max(64),
  licenceId: z.string().max(64),
  /** How nodes that need a restart get it: one by one, or the whole cluster. */
  restart: z.enum(['rolling', 'full']),
});
type Input = z.infer<typeof Input>;

interface Facts {
  sha256: string;
  candidate: LicenceTerms;
  /** What most nodes use now. */
  running?: LicenceTerms;
  seen: ClusterLicences;
  prediction: LicencePrediction;
  skipped: SkippedHost[];
  /** Facts for restarting the nodes that need it. */
  restart?: OperateFacts;
}
type It = Case<Input, Facts>;
type Shown = Pick<Facts, 'candidate' | 'running' | 'prediction'> & { canRoll: boolean };

/** A node that does not respond is assumed to have the version that Deck installed. */
async function withVersions(clusterId: string, nodes: ClusterLicences['nodes']) {
  const found = await db().cluster.findUnique({
    where: { id: clusterId },
    select: { package: { select: { version: true } } },
  });
  const server = found?.package?.version;
  return nodes.map((node) => (node.server || !server ? node : { ...node, server }));
}

const waiting = ({ nodes }: LicencePrediction) =>
  nodes.flatMap(({ alias, way }) => (way === 'restart' ? [alias] : []));

/** Restarting the nodes that need it is a separate operation with its own input. */
const restartBy = (
  cluster: Pick<ResolvedCluster, 'spec'>,
  { clusterId, restart }: Input,
  aliases: string[],
) =>
  restart === 'full' || !capabilitiesOf(cluster.spec).rolling
    ? { operation: operate('restart'), input: { clusterId } }
    : { operation: operate('rolling-restart'), input: { clusterId, aliases } };

async function gatherFacts(cluster: ResolvedCluster, asked: Input, context: ReviewContext): Promise<Facts> {
  const [file, seen] = await Promise.all([
    licenceContent(asked.licenceId).then((bytes) => parseLicence(bytes)),
    clusterLicences(cluster.id),
  ]);
  const loaded = seen.nodes.flatMap((node) => node.loaded ?? []);
  const candidate = candidateTerms(file, loaded);
  const predicted = predictLicence(await withVersions(cluster.id, seen.nodes), candidate, new Date());
  const usual = await withKnownRestarts(cluster.id, candidate, predicted);
  const everywhere = cluster.containerized ? inContainers(usual, seen) : usual;
  const skipped = skippedOf(context.state, seen.hosts);
  const leftOut = aliasesOn(skipped);
  const prediction = {
    ...everywhere,
    nodes: everywhere.nodes.filter(({ alias }) => !leftOut.includes(alias)),
  };
  const aliases = waiting(prediction);
  const { operation, input } = restartBy(cluster, asked, aliases);
  return {
    sha256: file.sha256,
    candidate,
    running: commonTerms(loaded),
    seen,
    prediction,
    skipped,
    ...(aliases.length > 0 && {
      restart: { ...(await operation.gatherFacts(cluster, input, context)), leftOut },
    }),
  };
}

/** Warnings and blockers for the restart. */
function restartFindings({ facts: { restart, prediction, skipped }, ...it }: It): Finding[] {
  if (!restart) return [];
  const noElection = electionRefusals(it.state, skipped);
  if (noElection.length > 0) return noElection;
  const lacksController = it.state.nodes.some(
    ({ alias, role, inContact }) =>
      role === 'controller' && inContact !== 'yes' && aliasesOn(skipped).includes(alias),
  );
  if (lacksController && it.input.restart === 'rolling') return [cannotRoll];
  const aliases = waiting(prediction);
  const alias = aliases.join(', ');
  const message = {
    en: `These nodes need a restart to use this licence: ${alias}.`,
    zh: `以下节点需要重启才能使用该授权许可：${alias}。`,
  };
  const { operation, input } = restartBy(it.cluster, it.input, aliases);
  return [
    finding.warning('LICENCE-RESTART', { ...message, accept: 'read', routine: true, alias }),
    ...operation.validate({ ...it, input, facts: restart }),
  ];
}

function plan({ facts, ...it }: It) {
  const { installations, ...cluster } = it.cluster;
  const { operation, input } = restartBy(it.cluster, it.input, waiting(facts.prediction));
  const reached = installations.filter(({ hostId }) => !facts.skipped.some(({ id }) => id === hostId));
  const stages = licenceStages({
    context: contextOf({ ...cluster, installations: reached }),
    licence: { id: it.input.licenceId, sha256: facts.sha256 },
    terms: facts.candidate,
    ways: new Map(facts.prediction.nodes.map(({ alias, way }) => [alias, way])),
    at: it.at,
    restart: facts.restart ? operation.plan({ ...it, input, facts: facts.restart }) : [],
  });
  // A container takes a licence file in place of its image's only in a full restart.
  const later = {
    licenceId: it.input.licenceId,
    restart: cluster.containerized ? it.input.restart : 'rolling',
  };
  return [...stages, ...skippedStages('licence', facts.skipped, () => later)];
}

const mayNotStart: Partial<PlanSummary> = {
  impact: 'may-not-start',
  interrupts: {
    en: 'All clients, if nodes cannot start with this licence. Otherwise only those of nodes that restart.',
    zh: '若节点无法使用该授权许可启动，将影响所有客户端；否则只影响所重启节点上的客户端。',
  },
};

const describe: DescribeResult = async (run) => {
  const asleep = stepsOf(run.plan, verifyLicences, { skipInvalid: true }).flatMap(({ args }) => args.asleep);
  if (asleep.length === 0) return undefined;
  return {
    pending: {
      en: `These nodes were not running, and load it at their next start: ${asleep.join(', ')}.`,
      zh: `以下节点当时未运行，将在下次启动时加载：${asleep.join('、')}。`,
    },
  };
};

/** Replaces the licence of a cluster: online where nodes support it, otherwise with a restart. */
export const licence: Operation<Input, Facts, Shown> = {
  kind: 'licence',
  policy: { effect: 'change', resumeAfter: ['none', 'files'], spares },
  help: {
    summary: { en: 'Replace the licence', zh: '更换授权许可' },
    notes: '`licenceId` is the file name, client or id of an uploaded licence.',
  },
  example: { licenceId: 'dolphindb.lic', restart: 'rolling' },
  outcome: {
    changes: { en: 'The licence file is replaced.', zh: '替换授权许可文件。' },
    back: {
      en: 'Replace it again with the previous licence, while that is valid. Lower limits need a restart.',
      zh: '在原授权许可有效期内，再次更换为原授权许可。降低授权限额需要重启。',
    },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The licence file is replaced.', zh: '授权文件已替换。' },
    links: [to.licence],
    describe,
  },
  family: 'licence',
  actions: [inspectLicence, replaceLicence, updateLicences, verifyLicences, recordLicence],
  input: Input,
  title: ({ cluster: { name } }) => ({ en: `Replace the licence of ${name}`, zh: `更换 ${name} 的授权许可` }),
  gatherFacts,
  validate: (it) => [
    ...it.facts.prediction.findings,
    ...skipFindings(it.state, it.facts.skipped),
    ...(it.cluster.containerized && it.input.restart === 'rolling'
      ? oneByOneFindings(it.facts.prediction, it.facts.seen)
      : []),
    ...restartFindings(it),
  ],
  plan,
  summary: (_, findings) => (findings.some(({ rule }) => rule === 'LICENCE-NODES') ? mayNotStart : {}),
  asksForOutage: ({ input }) => input.restart === 'full',
  show: ({ cluster, facts: { candidate, running, prediction } }) => ({
    candidate,
    running,
    prediction,
    canRoll: capabilitiesOf(cluster.spec).rolling,
  }),
};
