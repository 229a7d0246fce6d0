import 'server-only';
import { z } from 'zod';
import { reviewedDryRun } from '@/lib/change-control/dry-run';
import { Basis, Consent, PageOptions, StartOptions } from '@/lib/change-control/schemas';
import { reviewOperation, startFromPage, startOperation } from '@/lib/change-control/start';
import type { Subject } from '@/lib/core/changes/subjects';
import { dryRun, type Operation } from '@/lib/operations/operation';
import { consoleReview } from '@/lib/operations/review/console-word';
import { requireReach } from '@/lib/operations/review/reach';
import type { SetupInput } from '@/lib/operations/scaling/schemas';
import { operations as byKind, type Kind } from '@/lib/registry/kinds';
import type { PlanPreview } from '@/lib/runs/outline-view';
import { jsonSchema } from '../json-schema';
import { completedSetup, openUpgradeId, resolvedInput } from '../names/operation-input';
import { Paging, pageList, pageOf } from '../paging';
import { invalidField, parseStrictly } from '../parse';
import { type AnyRequest, type Caller, request } from '../request';
import { Started } from '../schemas';
import { OperationInfo, Review, ReviewedDryRun, reviewBody } from './operation-schemas';

const all: Record<Kind, Operation<{ clusterId: string }, unknown, unknown>> = byKind;
const kinds = Object.keys(all) as Kind[];

const Asked = z.object({ kind: z.enum(kinds), input: z.looseObject({ clusterId: z.string() }) });
type Asked = z.infer<typeof Asked>;

const reading = { method: 'POST', role: 'operator', exempt: 'reads', reviews: 'run.create' } as const;
/** The rules of every review in the console, which a change of these subjects outdates. */
export const reviewing = { ...reading, subjects: ['runs', 'config', 'clusters', 'approvals'] as Subject[] };
/** The rules of every request that starts a run through change control. One that is held back changes nothing. */
export const starting = {
  ...reading,
  exempt: 'request',
  audit: 'run.create',
  subjects: [] as Subject[],
} as const;
const on = ({ input }: Asked): string => input.clusterId;

/** The path names the cluster, and the role is checked on that one. So the input must not name another. */
export function inputOf(kind: Kind): z.ZodType<object> {
  const { input } = all[kind];
  if (!(input instanceof z.ZodObject)) return z.record(z.string(), z.unknown());
  const { clusterId: _, ...shape } = input.shape;
  if (shape.upgradeId) shape.upgradeId = shape.upgradeId.optional();
  const rest = z.object(shape);
  return rest.safeParse({}).success ? rest.prefault({}) : rest;
}

/** Returns the operation's whole input, with ids for names. Throws if it reaches a cluster, host or path that the token cannot operate. */
async function resolved(
  kind: Kind,
  call: { clusterId: string; input: object },
  { access }: Caller,
): Promise<Asked> {
  const { clusterId } = call;
  const scope = { access, clusterId };
  const schema = all[kind].input;
  const given = await resolvedInput(call.input, scope);
  const lacksUpgrade =
    schema instanceof z.ZodObject && 'upgradeId' in schema.shape && !('upgradeId' in given);
  const open = lacksUpgrade && { upgradeId: await openUpgradeId(scope) };
  const parsed = parseStrictly(schema, { ...given, ...open, clusterId });
  const input = kind === 'setup' ? await completedSetup(parsed as SetupInput) : parsed;
  await requireReach(access, input, all[kind]);
  return { kind, input };
}

async function preview({ kind, input }: Asked, { access }: Caller): Promise<PlanPreview> {
  const parsed = all[kind].input.parse(input);
  await requireReach(access, parsed, all[kind]);
  return dryRun(all[kind], parsed);
}

export const operations = {
  listOperations: request({
    method: 'GET',
    path: '/operations',
    tag: 'Operations',
    summary: 'List the operations and their inputs',
    role: 'viewer',
    on: 'any',
    input: Paging,
    output: pageOf(OperationInfo),
    run(paging) {
      const { items, next } = pageList(kinds, paging, (kind) => kind);
      const info = (name: Kind) => ({
        name,
        summary: all[name].help.summary.en,
        input: jsonSchema(inputOf(name), 'input'),
        notes: all[name].help.notes,
        example: all[name].example,
      });
      return { items: items.map(info), next };
    },
  }),
  reviewOperation: request({
    ...reviewing,
    on,
    input: Asked,
    run: async (asked, actor) => consoleReview(asked, await reviewOperation(asked, actor)),
  }),
  dryRunOperation: request({ ...reading, on, input: Asked, run: preview }),
  startOperation: request({
    ...starting,
    on,
    input: Asked.extend(PageOptions.shape),
    run: ({ kind, input, ...options }, actor) => startFromPage({ kind, input }, options, actor),
  }),
};

function routesOf(kind: Kind): [string, AnyRequest][] {
  const name = kind.replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());
  const { summary, notes } = all[kind].help;
  const route = (step: string, description: string) => ({
    path: `/clusters/{clusterId}/operations/${kind}/${step.replace(' ', '-')}` as '/clusters/{clusterId}',
    tag: 'Operations',
    summary: `${summary.en}: ${step}`,
    description: [description, notes].filter(Boolean).join('\n\n'),
    operation: kind,
  });
  const Input = z.object({ input: inputOf(kind) });
  return Object.entries({
    [`review${name}`]: request({
      ...reading,
      ...route(
        'review',
        'Checks the cluster, then returns the operation’s plan and any problems found. This call changes nothing.',
      ),
      input: Input.extend({ startAt: StartOptions.shape.startAt }),
      output: Review,
      run: async ({ startAt, ...call }, actor) =>
        reviewBody(await reviewOperation({ ...(await resolved(kind, call, actor)), startAt }, actor)),
    }),
    [`dryRun${name}`]: request({
      ...reading,
      ...route(
        'dry run',
        'Returns the safety checks, commands and file changes of each step. This call changes nothing.',
      ),
      input: Input.extend({
        review: z
          .boolean()
          .optional()
          .describe('Also return the review. A blocked one is then no error, and has no steps.'),
        startAt: StartOptions.shape.startAt.describe(
          'The start time that the review assumes. It needs `review`.',
        ),
      }),
      output: ReviewedDryRun,
      async run({ review, startAt, ...call }, actor) {
        if (startAt && !review)
          invalidField(['startAt'], {
            en: 'Only a review uses the start time. Set review to true, or remove startAt.',
            zh: '开始时间仅用于检查。请将 review 设为 true，或删除 startAt。',
          });
        const asked = await resolved(kind, call, actor);
        if (!review) return (await preview(asked, actor)).dryRun;
        const found = await reviewedDryRun({ ...asked, startAt }, actor);
        return { ...found, review: reviewBody(found.review) };
      },
    }),
    [`start${name}`]: request({
      ...starting,
      ...route(
        'start',
        'Checks the cluster again, as the `review` call does, then starts the operation. Some check results have an `accept` field. Confirm those results in `consent`: the `routine` ones together, and each hazard by its key.',
      ),
      starts: true,
      input: Input.extend({
        consent: Consent.default({ accepted: [] }),
        basis: Basis,
        ...StartOptions.shape,
      }),
      output: Started,
      // The confirmations are not part of the request's identity: a client that reviews again gets other findings.
      run: ({ clusterId, input, consent, basis, ...options }, actor, { once }) =>
        once({ input, ...options }, async (also) => {
          const asked = await resolved(kind, { clusterId, input }, actor);
          return startOperation({ ...asked, ...options, consent, basis }, actor, also);
        }),
    }),
  });
}

/** The API takes the kind from the path, so that each operation's input has its own schema. */
export const operationRoutes: [string, AnyRequest][] = kinds.flatMap(routesOf);
