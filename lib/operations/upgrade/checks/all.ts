import type { Finding } from '@/lib/core/findings/finding';
import type { ScriptMode } from '../steps';
import { scriptChecks } from '../vendor-script/check-script';
import { clusterChecks } from './cluster';
import type { UpgradeFacts } from './facts';
import { hazardChecks } from './hazards';
import { hostChecks } from './hosts';
import { licenceChecks } from './licence';
import { packageChecks } from './package';
import { type RollingFacts, rollingChecks } from './rolling';

/**
 * Uses the version that the servers report, which can differ from the package's name. Only `hostChecks` needs the
 * name.
 */
function asReported(facts: UpgradeFacts): UpgradeFacts {
  const { from, reported, nodes } = facts;
  const isAsNamed = nodes.some(({ version }) => version === from.version);
  return { ...facts, from: { ...from, version: (!isAsNamed && reported?.[from.version]) || from.version } };
}

/** Checks a whole-cluster upgrade against the V-UPG, V-OPS and V-LIC rules. Pure. Whatever Deck could not check becomes a question. */
export function checkUpgrade(
  named: UpgradeFacts,
  script?: ScriptMode,
  { isRolling = false } = {},
): Finding[] {
  const facts = asReported(named);
  return [
    ...packageChecks(facts, { isRolling }),
    ...hazardChecks(facts),
    ...scriptChecks(facts, script),
    ...licenceChecks(facts),
    ...hostChecks(named),
    ...(facts.configuration ?? []),
    ...clusterChecks(facts),
  ];
}

/** Checks a rolling upgrade: its own requirements and those of every upgrade. Pure. */
export function checkRolling(named: UpgradeFacts, rolling: RollingFacts): Finding[] {
  const facts = asReported(named);
  // The general checks for offline nodes and the leader's automatic restarts apply only when the whole cluster
  // stops.
  const { restartInterval: _, ...rest } = named;
  const nodes = facts.nodes.map((node) => ({ ...node, online: true }));
  const all = [
    ...rollingChecks(facts, rolling),
    ...checkUpgrade({ ...rest, nodes }, undefined, { isRolling: true }),
  ];
  const undecided = all.flatMap(({ rule, check }) => (rule === 'CANNOT-TELL' ? check : []));
  return all.filter(({ rule, check }) => rule === 'CANNOT-TELL' || !undecided.includes(check));
}
