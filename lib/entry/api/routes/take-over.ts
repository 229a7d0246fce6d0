import 'server-only';
import { z } from 'zod';
import { Consent } from '@/lib/change-control/schemas';
import { forbids } from '@/lib/core/finding';
import { applyRepair } from '@/lib/operations/take-over/apply-repair';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { guardPassword } from '@/lib/operations/take-over/password-guard';
import { Repair } from '@/lib/operations/take-over/repairs';
import { reviewTakeOver, TakeOverInput, takeOver } from '@/lib/operations/take-over/take-over';
import { discoveryView } from '@/lib/operations/take-over/view';
import { withKeys } from '../finding-keys';
import { invalidField } from '../parse';
import { type ApiRoute, command, route } from '../route';
import { Finding, PlanSummary, Started } from '../schemas';

const Repairable = Finding.extend({
  repair: Repair.optional().describe('Send it to `repairForTakeOver` as `repair`, then scan again.'),
  select: z
    .array(z.string())
    .optional()
    .describe('The addresses of further hosts that the scan must include.'),
});

const Discovery = z.object({
  clusters: z.array(
    z.object({
      id: z.string().describe('Pass it as `found`. It can change after a repair or a restart.'),
      ha: z.boolean(),
      paths: z
        .object({ home: z.string(), config: z.string(), log: z.string(), own: z.string() })
        .optional()
        .describe('The paths of a standalone server. `own` is for Deck’s files.'),
      nodes: z.array(
        z.object({
          alias: z.string(),
          role: z.string(),
          host: z.string(),
          port: z.number(),
          running: z.boolean().optional().describe('Absent if its host was not scanned.'),
          programs: z.string().optional().describe('The directory of its binaries.'),
        }),
      ),
      here: z
        .object({ id: z.string(), name: z.string() })
        .optional()
        .describe('Present if this Deck already manages it.'),
      name: z.string().optional().describe('Its name in another Deck.'),
      findings: z.array(Repairable),
    }),
  ),
  findings: z.array(Repairable).describe('About hosts and processes that belong to no cluster.'),
});
export type Discovery = z.infer<typeof Discovery>;

const TakeOverReview = z.object({
  summary: PlanSummary.optional(),
  blocked: z.boolean(),
  version: z.string().optional(),
  findings: z.array(
    Repairable.extend({
      key: z.string().describe('If the finding has `accept`, list this in `consent.accepted`.'),
      flag: z.string().optional().describe('The value for `--accept`.'),
    }),
  ),
});
export type TakeOverReview = z.infer<typeof TakeOverReview>;

const Input = TakeOverInput.extend({
  found: TakeOverInput.shape.found.describe('The `id` of a cluster that `discoverClusters` returned.'),
  user: TakeOverInput.shape.user.describe('The DolphinDB administrator as which Deck signs in.'),
  retryLogin: z.boolean().optional().describe('Sends a password that DolphinDB has rejected one more time.'),
});

const post = { method: 'POST', tag: 'Clusters', role: 'operator' } as const;

export const takeOverRoutes: ApiRoute[] = [
  route({
    ...post,
    id: 'discoverClusters',
    path: '/take-over/discover',
    summary: 'Scan hosts for running clusters and standalone servers',
    exempt: 'reads',
    actions: ['discoverClustersAction'],
    body: TakeOverInput.pick({ hostIds: true }),
    response: Discovery,
    handle: async ({ body }) => discoveryView(await discoverClusters(body.hostIds)),
  }),
  command({
    ...post,
    id: 'repairForTakeOver',
    path: '/take-over/repair',
    summary: 'Change how Deck connects to hosts, as a finding proposes',
    description: 'It changes nothing on the hosts. Add a `credentialId` to a repair of the kind `login`.',
    exempt: 'deck-only',
    actions: ['repairAction'],
    body: z.object({ repair: Repair }),
    handle({ body: { repair }, actor }) {
      if (repair.kind === 'login' && !repair.credentialId)
        invalidField(['repair', 'credentialId'], {
          en: 'Required when kind is login.',
          zh: 'kind 为 login 时必须填写此项。',
        });
      return applyRepair(repair, actor);
    },
  }),
  route({
    ...post,
    id: 'reviewTakeOver',
    path: '/take-over/review',
    summary: 'Sign in to a discovered cluster and check it, without changing anything',
    exempt: 'reads',
    actions: ['reviewTakeOverAction'],
    body: Input,
    response: TakeOverReview,
    async handle({ body }) {
      const { summary, findings, version } = await guardPassword(body, () => reviewTakeOver(body));
      return {
        summary,
        version,
        blocked: findings.some(forbids),
        findings: findings.map(withKeys),
      };
    },
  }),
  route({
    ...post,
    id: 'startTakeOver',
    path: '/take-over/start',
    summary: 'Take over a discovered cluster',
    description: 'The run has the `clusterId` of the new cluster.',
    exempt: 'request',
    actions: ['takeOverAction'],
    starts: true,
    body: Input.extend({
      consent: z
        .object({
          accepted: z.array(z.string().max(100_000)).max(1000).default([]),
          routine: Consent.shape.routine,
        })
        .default({ accepted: [] }),
    }),
    response: Started,
    handle: ({ body: { consent, ...input }, actor, once }) =>
      once(input, async (also) => {
        const start = () =>
          takeOver({ ...input, ...consent }, actor, async (tx, runId) =>
            also?.(tx, { state: 'started', runId }),
          );
        return { state: 'started', runId: await guardPassword(input, start) };
      }),
  }),
];
