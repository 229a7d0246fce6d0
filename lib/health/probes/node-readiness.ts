// Keeps what a round has found about each node, for the cluster's state.
import { sha256 } from '@/lib/core/hashes/sha256';
import { type Readiness, sightingsOf } from '@/lib/monitoring/probes/sightings';
import { digestOf, type Outlook } from '@/lib/safety/next-start/outlook';
import { blockedFrom } from './peers';
import { STRAY_HOLD } from './start-files';
import { writeProblems } from './start-problems';

/** A start in Deck is the remedy for these, or works despite them. */
const HARMLESS = [STRAY_HOLD, 'START-OTHER-BINARY'];

function readinessOf(outlook: Outlook, output: string, at: number, last: Readiness | undefined): Readiness {
  const errors = outlook.hazards.filter(
    ({ severity, rule }) => severity === 'error' && !HARMLESS.includes(rule),
  );
  // Without its configuration, a node also looks for its data in the wrong place.
  const ofConfig = errors.filter(({ rule }) => rule === 'START-CONFIG');
  const [first] = [...ofConfig, ...errors, ...writeProblems(outlook.node.address, [outlook])];
  const files = sha256(`${errors.map(({ rule }) => rule)} ${digestOf(output)}`);
  const paths = first?.seen?.split('\n').slice(0, 3).join(', ');
  const message =
    first && paths
      ? { en: `${first.message.en} (${paths})`, zh: `${first.message.zh}（${paths}）` }
      : first?.message;
  const missesData = errors.some(({ rule }) => rule === 'START-DATA-MISSING');
  const isMisled = missesData && ofConfig.length > 0;
  return {
    at,
    problem: message && {
      message,
      remedy: first?.remedy,
      code: first?.rule,
      ...(isMisled && { mayNeedRebuild: true }),
    },
    // The file may have been put back in the middle of this round.
    lacksData: missesData && !isMisled && !last?.problem?.mayNeedRebuild,
    lacksChunks: outlook.lacksChunks,
    unwritable: outlook.unwritable.length > 0,
    cannotStore: outlook.cannotStore,
    files,
    changedAfter: last?.files === files ? last.changedAfter : last?.at,
  };
}

/** `outputs` are those of the outlooks' commands. A node that could not be checked is forgotten. */
export function noteReadiness(
  clusterId: string,
  outlooks: Outlook[],
  outputs: (string | undefined)[],
  at: number,
  closedPaths: string[] = [],
): void {
  const sightings = sightingsOf(clusterId);
  sightings.readiness = new Map(
    outlooks.flatMap((outlook, index) => {
      const { alias } = outlook.node;
      const output = outputs[index];
      if (outlook.error || output === undefined) return [];
      const readiness = readinessOf(outlook, output, at, sightings.readiness.get(alias));
      return [[alias, { ...readiness, blockedFrom: blockedFrom(closedPaths, alias) }]];
    }),
  );
}
