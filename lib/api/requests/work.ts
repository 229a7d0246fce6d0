import 'server-only';
import { z } from 'zod';
import { requireAllScripts, seesAllScripts } from '@/lib/cluster/records/query-access';
import { activityOf, stopActivity } from '@/lib/workspace/jobs/activity';
import { lastOutputOf } from '@/lib/workspace/jobs/output';
import { JobOutput, OfSchedule } from '@/lib/workspace/jobs/output-types';
import { StopActivityInput } from '@/lib/workspace/jobs/types';
import { request } from '../request';
import { EpochMs, Text } from '../schemas';
import { currentStatus } from './status';

const Owned = z.object({ node: z.string(), id: z.string(), user: z.string() });
const Script = Owned.extend({ text: z.string() });

const Work = z.object({
  nodes: z.number().describe('How many nodes were queried. Only running nodes are.'),
  running: z
    .array(Script.extend({ session: z.string(), from: z.string(), startedAt: EpochMs }))
    .describe('If you may not read a script, `text` is its shape.'),
  slow: z
    .array(Script.extend({ startedAt: EpochMs, tookMs: z.number(), error: z.string() }))
    .describe('If you may not read a query, `text` is its shape, and an `error` is `***`.'),
  slowMissed: z.array(z.string()).describe('The nodes that could not list their slow queries.'),
  jobs: z.array(Script.extend({ state: z.string(), receivedAt: EpochMs, error: z.string().optional() })),
  scheduled: z.array(
    Script.extend({ frequency: z.string(), time: z.string(), days: z.string(), until: z.string() }),
  ),
  sessions: z.array(Owned.extend({ from: z.string(), memoryBytes: z.number(), own: z.boolean() })),
  missed: z.array(z.object({ node: z.string(), why: Text })).describe('The nodes that did not respond.'),
});

const path = '/clusters/{clusterId}/work';
const tag = 'Streams and jobs';

export const work = {
  getWork: request({
    method: 'GET',
    path,
    tag,
    summary: 'Read a cluster’s running queries, jobs and sessions',
    role: 'viewer',
    output: Work,
    async run({ clusterId }, { role, userId, token }) {
      // Before the first poll no node counts as running, which a script would take for an idle cluster.
      if (token) await currentStatus(clusterId);
      return activityOf(clusterId, { examples: await seesAllScripts(clusterId, role), userId });
    },
    forApi: (activity) => activity,
  }),
  stopWork: request({
    method: 'POST',
    path: `${path}/stop`,
    tag,
    summary: 'Cancel a query or job, or close a session',
    role: 'operator',
    exempt: 'checks-itself',
    audit: 'work.stop',
    input: StopActivityInput,
    run: stopActivity,
  }),
  getJobOutput: request({
    method: 'GET',
    subjects: [],
    path: `${path}/output`,
    tag,
    summary: 'Read what a scheduled job printed in its last run',
    description: 'Requires the administrator role where operators query with their own accounts.',
    role: 'operator',
    input: OfSchedule,
    output: JobOutput,
    async run({ clusterId, ...job }, { role }) {
      await requireAllScripts(clusterId, role);
      return lastOutputOf(clusterId, job);
    },
  }),
};
