import { z } from 'zod';
import { StartOptions } from '@/lib/change-control/schemas';
import { checkNames } from '@/lib/core/findings/cannot-tell';
import type { RemedyTarget } from '@/lib/core/remedies/target';
import { CLIENT_IMPACTS, DATA_LOSSES, PRESENCES } from '@/lib/runs/outline-view';

/** The schemas that the OpenAPI document lists by name. */
export const components = new Map<object, string>();

export function named<S extends z.ZodType>(id: string, schema: S): S {
  components.set(schema, id);
  return schema;
}

export const Time = z.string().meta({ format: 'date-time' });

export const EpochMs = z.number().describe('A time in milliseconds since 1970.');

/** A query parameter that is `true` or `false`. */
export const Flag = z.enum(['true', 'false']);

export const Text = named(
  'Text',
  z
    .object({
      en: z.string(),
      zh: z.string(),
      targets: z
        .array(z.string() as z.ZodType<RemedyTarget>)
        .optional()
        .describe(
          'For a remedy: where a script carries it out. Each is `GET /PATH`, `POST /PATH`, `operation NAME`, or `field NAME` of the request that you sent. The fields to set may follow a route or an operation.',
        ),
      otherCluster: z
        .boolean()
        .optional()
        .describe(
          'For a remedy: its operation may be meant for another cluster than the one in the request.',
        ),
    })
    .describe('A message in English and Chinese.'),
);

export const Problem = named(
  'Problem',
  z.object({
    code: z
      .string()
      .describe(
        'A code that does not change between releases. The manual page "Error and finding codes" lists all codes.',
      ),
    text: Text,
    remedy: Text.optional(),
    seen: z.string().optional().describe('Technical details of the error, including any additional causes.'),
    requestId: z.string().optional().describe('With CHANGE-REQUESTED: the request that waits for approval.'),
    isTemporary: z.boolean().optional().describe('With AUTH-REQUIRED: whether the token can work again.'),
    fields: z.record(z.string(), Text).optional().describe('Describes the problem with each input field.'),
    current: z
      .object({ version: z.string(), value: z.unknown() })
      .optional()
      .describe('With SAVE-OUTDATED: what the request would have replaced.'),
  }),
);
export type Problem = z.infer<typeof Problem>;

export const ErrorResponse = named('Error', z.object({ error: Problem }));

export const Done = named('Done', z.object({ done: z.literal(true) }));

export const Note = z.string().trim().max(2000).optional().describe(`${StartOptions.shape.note.description}`);

/** In the input of a save, and in the output of the read that it follows. */
export const Version = z
  .string()
  .max(64)
  .optional()
  .describe(
    'Changes with the settings. If a save sends the one that was read, it fails with SAVE-OUTDATED (409) once they have changed.',
  );

export const MAY_BE_REQUESTED =
  'If the cluster needs approval and the change weakens its protection, nothing changes yet. The response is then the error `CHANGE-REQUESTED` (409), with the `requestId` for a second user to approve.';

export const Finding = named(
  'Finding',
  z.object({
    rule: z.string(),
    severity: z.enum(['error', 'warning', 'info']),
    message: Text,
    why: Text.optional(),
    remedy: Text.optional(),
    seen: z.string().optional(),
    file: z.string().optional(),
    line: z.number().optional(),
    host: z.string().optional(),
    alias: z.string().optional(),
    covers: z
      .array(z.string())
      .optional()
      .describe('What is at stake: names, or a digest of data. The `key` changes with it.'),
    deletes: z
      .enum(['rows', 'copies'])
      .optional()
      .describe(
        'Present if data is deleted. `rows`: no verified restore point holds them, so a bare code does not accept this result.',
      ),
    assumption: z
      .string()
      .optional()
      .describe('The unconfirmed assumption that this result rests on. Only an administrator can accept it.'),
    check: z
      .enum(checkNames)
      .optional()
      .describe('The check that cannot tell. `waiveCheck` with this name answers the result.'),
    accept: z
      .enum(['read', 'word', 'answer'])
      .optional()
      .describe(
        'Present if you must confirm this check result before the operation starts. `read`: confirm that you have read the result. `word`: confirm the result and send the operation’s confirmation word. `answer`: confirm a fact that Deck cannot check.',
      ),
    routine: z
      .boolean()
      .optional()
      .describe(
        'True for an expected consequence, which `consent.routine` or `consent.word` accepts. Any other result with `accept` is a hazard, and needs its key in `consent.accepted`.',
      ),
  }),
);

export const DiffLine = named(
  'DiffLine',
  z.object({
    op: z.enum(['same', 'add', 'remove', 'skip']),
    text: z
      .string()
      .describe(
        'The text of this line of the diff. If `op` is `skip`, the number of unchanged lines that were left out.',
      ),
  }),
);

const EntryChange = z.object({
  name: z.string(),
  before: z.string().optional(),
  after: z.string().optional(),
});

export const FileDiff = named(
  'FileDiff',
  z.object({
    key: z.string(),
    lines: z.array(DiffLine),
    adopted: z
      .array(EntryChange)
      .optional()
      .describe('In a revision: the edits made outside Deck that it adopted with the change.'),
    overwritten: z
      .array(EntryChange.extend({ host: z.string().optional() }))
      .optional()
      .describe(
        'In a revision: the edits made outside Deck that its run overwrote. `after` is the edited value.',
      ),
  }),
);

const Availability = z
  .enum(['yes', 'partial', 'no', 'unknown'])
  .describe('`partial` means that it works for only some partitions.');

const hostsBefore = (what: string) =>
  z
    .number()
    .nullable()
    .describe(`How many more hosts can fail before ${what}. Null if unknown, or if it has already happened.`);

export const Service = named(
  'Service',
  z.object({
    reads: Availability,
    writes: Availability,
    tolerance: z.object({
      writes: hostsBefore('writes stop'),
      reads: hostsBefore('reads stop'),
      data: hostsBefore('data is lost'),
    }),
  }),
);

export const PlanSummary = named(
  'PlanSummary',
  z
    .object({
      changes: Text,
      interrupts: Text,
      clients: Text.optional().describe('`interrupts` in fewer words, without the names of nodes.'),
      dataLoss: z.enum(DATA_LOSSES).optional().describe('Whether a rollback loses data in DFS tables.'),
      deletesData: z.boolean().optional().describe('The operation deletes partitions, now or as they age.'),
      back: Text,
      impact: z
        .enum(CLIENT_IMPACTS)
        .optional()
        .describe(
          'What clients notice at the worst moment. `down`: the cluster is unavailable already. `may-not-start`: it may not start with the new licence.',
        ),
      nodes: z
        .array(
          z.object({
            alias: z.string(),
            role: z.string(),
            host: z.string(),
            port: z.number(),
            before: z.enum(PRESENCES),
            after: z.enum(PRESENCES),
            restarts: z.boolean(),
          }),
        )
        .optional()
        .describe('Every node before and after a plan that stops, starts, adds or removes nodes.'),
      details: z
        .array(
          z.object({
            key: z.enum(['directory', 'afterwards', 'tolerance', 'user', 'services', 'versions']),
            label: Text,
            text: Text,
          }),
        )
        .optional()
        .describe('Further lines, where the plan gives them something to say.'),
      handEdits: z
        .array(
          EntryChange.extend({
            file: z.string(),
            host: z.string().optional().describe('Absent if the Raft group holds the file.'),
            adopted: z.boolean().describe('The run’s revision records the edit.'),
            activatedOn: z.array(z.string()).describe('The nodes that the run starts with the edit.'),
            text: Text,
          }),
        )
        .optional()
        .describe('The edits made outside Deck that the run adopts or activates. Secrets are masked.'),
      duration: z
        .object({ ms: z.number(), runs: z.number(), text: Text })
        .optional()
        .describe(
          'The median time of the cluster’s latest `runs` with the same steps. Absent if there are none.',
        ),
      service: z
        .object({ now: Service, worst: Service, afterwards: Service })
        .optional()
        .describe('What works now, at the worst moment of the plan, and at its end.'),
    })
    .describe('What changes, who is interrupted, and how to go back. A blocked review has no summary.'),
);

export const Stage = named(
  'Stage',
  z.object({
    key: z.string(),
    title: Text,
    steps: z.array(z.object({ key: z.string(), title: Text, host: z.string().optional() })),
  }),
);

export const Started = named(
  'Started',
  z.discriminatedUnion('state', [
    z.object({ state: z.literal('started'), runId: z.string() }),
    z
      .object({ state: z.literal('waiting'), requestId: z.string() })
      .describe(
        'The operation has not started: its request is waiting for approval or for its start time. The request gets a `runId` when the operation starts.',
      ),
  ]),
);
