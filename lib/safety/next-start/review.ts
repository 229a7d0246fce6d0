// Decides which hazards of a next start count for a plan, and how firmly.
import 'server-only';
import { dequal } from 'dequal';
import pMap from 'p-map';
import { installationMissing } from '@/lib/cluster/installations/missing';
import { pathsOf } from '@/lib/cluster/installations/paths';
import { isWithin } from '@/lib/cluster/installations/sessions/identity';
import { isAppError } from '@/lib/core/errors/errors';
import { isAccepted, tokensOf } from '@/lib/core/findings/consent';
import { type Finding, forbids, isQuestion, unasked } from '@/lib/core/findings/finding';
import { distinctFindings } from '@/lib/core/findings/merge-findings';
import { planSteps } from '@/lib/runs/plan-schema';
import { effectsOf } from '@/lib/runs/registry';
import { type AffectedNode, awaitsReinstall, isSameNode, putsOn, rewinds } from './affected-nodes';
import { configFindings, identityFindings, spillFindings } from './config-findings';
import { containerFindings } from './containers/review';
import { dataFindings, linkFindings, lossLine } from './data-findings';
import { accessFindings, licenceFindings, optionFindings, programFindings } from './file-findings';
import { remembered } from './last-run';
import { licenceServerFindings } from './licence-server';
import { newCertificateFindings } from './new-certificates';
import { type NextStart, nextStart } from './next-start';
import type { Scene } from './scene';
import { effectiveSettings } from './sources';
import { gapFindings, unchecked } from './unchecked-findings';
import { ownerFindings, userChangeFindings } from './user-findings';

export const NODES_AT_ONCE = 12;

/** Returns the hazards that make a start harmful. The others only make it fail. */
export const harmsOf = ({ plan }: Scene, start: NextStart): Finding[] => [
  ...identityFindings(start, plan),
  ...spillFindings(start),
  ...optionFindings(start),
  ...dataFindings(start, rewinds(plan)),
  ...linkFindings(start),
  ...ownerFindings(start),
];

export async function hazardsOf(scene: Scene, start: NextStart): Promise<Finding[]> {
  const { sources, version } = scene;
  const nodes = sources.cluster.spec.nodes.filter(({ role }) => role !== 'agent').length;
  // No node is stopped for a start that is certain to fail.
  const isCertain = start.faults.some(({ fault }) => fault === 'executable' || fault === 'noexec');
  const stops = planSteps(scene.plan).some((step) => effectsOf(step).stops.length > 0);
  return [
    ...programFindings(start).map((each) => (isCertain && stops ? unasked(each) : each)),
    ...harmsOf(scene, start),
    ...licenceFindings(start, { version, nodes }),
    ...(await licenceServerFindings(sources, start)),
    ...(await configFindings(sources, start, scene)),
    ...accessFindings(start),
    ...gapFindings(start),
  ];
}

/** A save answers only for the hazards that it adds, so it never keeps a repair from being saved. */
async function addedBySave({ sources }: Scene, subject: AffectedNode): Promise<Finding[]> {
  const { node, changes } = subject;
  const [planned] = await sources.configOf(node, changes).catch(() => []);
  if (planned?.from !== 'plan') return [];
  const [present] = await sources.configOf(node, []);
  const [was, will] = [present, planned].map((file) => remembered(effectiveSettings(node, file?.text, [])));
  if (dequal(was, will)) return [];
  const before = await nextStart(sources, { ...subject, changes: [] });
  const after = await nextStart(sources, subject);
  const losses = after.losses.filter((loss) => !before.losses.map(lossLine).includes(lossLine(loss)));
  const unlinked = after.unlinked.filter(({ path }) => !before.unlinked.some((each) => each.path === path));
  const known = tokensOf([...spillFindings(before), ...accessFindings(before)]);
  return [
    ...dataFindings({ ...after, losses }, false),
    ...linkFindings({ ...after, unlinked }),
    ...[...spillFindings(after), ...accessFindings(after)].filter((each) => !isAccepted(each, known)),
  ];
}

/** Adds the start to `due` if the plan leads to it. */
async function startFindings(scene: Scene, subject: AffectedNode, due: NextStart[]): Promise<Finding[]> {
  const { purpose } = subject;
  if (purpose === 'save') return addedBySave(scene, subject);
  const isRunning = (await scene.sources.processOf(subject.node)) !== undefined;
  if (isRunning ? purpose === 'start' || purpose === 'follow' : purpose === 'stop') return [];
  const start = await nextStart(scene.sources, subject);
  if (purpose !== 'move' && purpose !== 'stop') due.push(start);
  if (purpose === 'follow')
    return [...dataFindings(start, false), ...linkFindings(start), ...ownerFindings(start)];
  if (purpose === 'move' || awaitsReinstall(subject)) return dataFindings(start, false);
  return [...(await hazardsOf(scene, start)), ...(isRunning ? userChangeFindings(start) : [])];
}

/** Every other finding would only repeat this one. */
async function staysUninstalled({ sources }: Scene, subject: AffectedNode): Promise<boolean> {
  const { node, purpose, changes } = subject;
  if (purpose === 'stop' || purpose === 'save' || awaitsReinstall(subject)) return false;
  const isRestored = putsOn(node.hostId, changes).some(
    ({ from, path }) => from && isWithin(pathsOf(node).config, path),
  );
  return !isRestored && sources.isUninstalled(node);
}

async function findingsOn(scene: Scene, subject: AffectedNode, due: NextStart[]): Promise<Finding[]> {
  const { purpose, node } = subject;
  // Without a project there are no mounts to check. The check just before the start has them.
  if (node.project && awaitsReinstall(subject)) return [];
  const hasRun = scene.nodes.some((each) => isSameNode(each, node));
  if (hasRun && (await staysUninstalled(scene, subject))) return [installationMissing(node)];
  const hazards = [
    ...(await containerFindings(scene, subject)),
    ...(hasRun ? await startFindings(scene, subject, due) : []),
  ];
  // A stop may be urgent, and is often the first step of a repair.
  const remedy = {
    en: 'You can stop the node now. Deck checks this again before it starts the node.',
    zh: '现在仍可停止该节点。Deck 会在启动它之前再次检查。',
  };
  return purpose === 'stop'
    ? hazards.map((each) =>
        isQuestion(each) || forbids(each) ? { ...each, severity: 'warning', accept: 'read', remedy } : each,
      )
    : hazards;
}

/** Checks that each subject would start and find its data. */
export async function reviewStarts(scene: Scene, subjects: AffectedNode[]): Promise<Finding[]> {
  const due: NextStart[] = [];
  const check = (subject: AffectedNode): Promise<Finding[]> =>
    findingsOn(scene, subject, due).catch((error: unknown) => {
      scene.sources.ctx.signal.throwIfAborted();
      if (!isAppError(error)) throw error;
      return subject.purpose === 'stop' || subject.purpose === 'follow'
        ? []
        : [unchecked(subject.node, error)];
    });
  const found = (await pMap(subjects, check, { concurrency: NODES_AT_ONCE })).flat();
  found.push(...(await newCertificateFindings(scene.sources.ctx, due)));
  return distinctFindings(found);
}
