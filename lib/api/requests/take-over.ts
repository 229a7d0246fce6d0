import 'server-only';
import { z } from 'zod';
import { Consent } from '@/lib/change-control/schemas';
import { forbids } from '@/lib/core/findings/finding';
import { droppingRejected } from '@/lib/inventory/hosts/tried-logins';
import { applyRepair } from '@/lib/operations/take-over/apply-repair';
import { discoverClusters } from '@/lib/operations/take-over/discover';
import { guardPassword } from '@/lib/operations/take-over/password-guard';
import { Repair } from '@/lib/operations/take-over/repairs';
import { reviewTakeOver, TakeOverInput, takeOver } from '@/lib/operations/take-over/take-over';
import { discoveryView } from '@/lib/operations/take-over/view';
import { withKeys } from '../finding-keys';
import { invalidField } from '../parse';
import { type Caller, request } from '../request';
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

/** A person sees a rejection, and decides whether to send the password again. */
const guarded = <T>(input: z.infer<typeof Input>, { token }: Caller, signIn: () => Promise<T>): Promise<T> =>
  token ? guardPassword(input, signIn) : signIn();

const post = { method: 'POST', tag: 'Clusters', role: 'operator' } as const;

export const takeOverRequests = {
  discoverClusters: request({
    ...post,
    path: '/take-over/discover',
    summary: 'Scan hosts for running clusters and standalone servers',
    exempt: 'reads',
    input: TakeOverInput.pick({ hostIds: true }),
    output: Discovery,
    run: async ({ hostIds }) => discoveryView(await discoverClusters(hostIds)),
    forApi: (view) => view,
  }),
  repairForTakeOver: request({
    ...post,
    path: '/take-over/repair',
    summary: 'Change how Deck connects to hosts, as a finding proposes',
    description: 'It changes nothing on the hosts. Add a `credentialId` to a repair of the kind `login`.',
    exempt: 'deck-only',
    input: z.object({ repair: Repair }),
    audit: 'host.update',
    run({ repair }, actor) {
      if (repair.kind === 'login' && !repair.credentialId)
        invalidField(['repair', 'credentialId'], {
          en: 'Required when kind is login.',
          zh: 'kind 为 login 时必须填写此项。',
        });
      const ids = repair.hosts.map(({ id }) => id);
      return droppingRejected(ids, actor, () => applyRepair(repair, actor));
    },
  }),
  reviewTakeOver: request({
    ...post,
    path: '/take-over/review',
    summary: 'Sign in to a discovered cluster and check it, without changing anything',
    exempt: 'reads',
    reviews: 'cluster.take-over',
    input: Input,
    output: TakeOverReview,
    run: (input, actor) => guarded(input, actor, () => reviewTakeOver(input)),
    forApi: ({ summary, findings, version }) => ({
      summary,
      version,
      blocked: findings.some(forbids),
      findings: findings.map(withKeys),
    }),
  }),
  startTakeOver: request({
    ...post,
    path: '/take-over/start',
    summary: 'Take over a discovered cluster',
    description: 'The run has the `clusterId` of the new cluster.',
    exempt: 'request',
    starts: true,
    input: Input.extend({
      consent: z
        .object({
          accepted: z.array(z.string().max(100_000)).max(1000).default([]),
          routine: Consent.shape.routine,
        })
        .default({ accepted: [] }),
    }),
    output: Started,
    audit: 'cluster.take-over',
    run: ({ consent, ...input }, actor, { once }) =>
      once(input, async (also) => {
        const start = () =>
          takeOver({ ...input, ...consent }, actor, async (tx, runId) =>
            also?.(tx, { state: 'started', runId }),
          );
        return { state: 'started', runId: await guarded(input, actor, start) };
      }),
  }),
};
