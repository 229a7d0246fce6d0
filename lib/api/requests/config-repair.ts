import 'server-only';
import { z } from 'zod';
import { ignoreDrift } from '@/lib/cluster/revisions/drift';
import { discardRevision } from '@/lib/cluster/revisions/history';
import { getLocale } from '@/lib/core/i18n/locale';
import type { Locale } from '@/lib/core/text';
import { adoptDrift, reviewAdoption } from '@/lib/operations/configure/adopt-drift';
import { configure } from '@/lib/operations/configure/operation';
import { restoreDrift } from '@/lib/operations/configure/restore-drift';
import {
  AdoptInput,
  ChangeInput,
  DriftInput,
  IgnoreInput,
  RevisionInput,
} from '@/lib/operations/configure/schemas';
import { review } from '@/lib/operations/operation';
import { requireReach } from '@/lib/operations/review/reach';
import { reviewRevert } from '@/lib/operations/scaling/restore-revision';
import { type Caller, request } from '../request';
import { Done, FileDiff, Finding } from '../schemas';

export const Change = ChangeInput.omit({ clusterId: true }).describe(
  'Send this as the `input` of the operation `configure`.',
);
const Files = z.object({
  keys: DriftInput.shape.keys.describe('The keys of config files. Leave it out for all files.'),
});

const drift = '/clusters/{clusterId}/config/drift';
const revision = '/clusters/{clusterId}/config/revisions/{number}';
const write = { method: 'POST', tag: 'Configuration', role: 'operator', exempt: 'deck-only' } as const;
const preview = { ...write, exempt: 'reads' } as const;

/** The language of a proposed change's note. */
export const localeOf = async ({ token }: Caller): Promise<Locale> => (token ? 'en' : getLocale());

export const configRepair = {
  /** Previews a change while the user types it. */
  previewConfig: request({
    ...preview,
    input: ChangeInput,
    async run(change, { access }) {
      await requireReach(access, change);
      return review(configure, change);
    },
  }),
  reviewDriftAdoption: request({
    ...preview,
    path: `${drift}/review-adopt`,
    summary: 'Preview adopting the changes made outside Deck',
    input: Files,
    output: z.object({
      diffs: z.array(FileDiff),
      findings: z.array(Finding),
      shown: AdoptInput.shape.shown,
      input: Change.optional().describe(
        'The `input` of the operation `configure` that saves edits on disk through the leader. Start it yourself if it needs a consent or an approval.',
      ),
    }),
    run: (input) => reviewAdoption(input),
    forApi: (found) => found,
  }),
  adoptDrift: request({
    ...write,
    exempt: 'request',
    path: `${drift}/adopt`,
    summary: 'Record the changes made outside Deck as a new revision',
    description:
      'Send `shown` from `review-adopt`, so that Deck adopts only what you have reviewed. If it returned an `input`, Deck starts that run, and the revision counts once the run has succeeded.',
    audit: 'config.drift-adopt',
    input: AdoptInput,
    output: z.object({ revision: z.number(), runId: z.string().optional() }),
    run: (input, actor) => adoptDrift(input, actor),
  }),
  reviewDriftRestore: request({
    ...preview,
    path: `${drift}/review-restore`,
    summary: 'Get the change that would undo the changes made outside Deck',
    input: Files,
    output: z.object({ input: Change }),
    run: async (input, actor) => restoreDrift(input, await localeOf(actor)),
    forApi: (input) => ({ input }),
  }),
  ignoreDrift: request({
    ...write,
    path: `${drift}/ignore`,
    summary: 'Ignore differences until their values change, or stop ignoring them',
    audit: 'config.drift-ignore',
    input: IgnoreInput,
    output: Done,
    run: ({ clusterId, items, ignored }, actor) => ignoreDrift(clusterId, items, ignored, actor),
    forApi: () => ({ done: true as const }),
  }),
  reviewRevert: request({
    ...preview,
    path: `${revision}/review-revert`,
    summary: 'Get the change that would revert to a revision',
    input: RevisionInput,
    output: z.object({
      way: z
        .enum(['documents', 'nodes'])
        .describe('`nodes` means that the revision has other nodes. Change them with the operation `setup`.'),
      input: Change.optional(),
    }),
    run: async ({ clusterId, number }, actor) => reviewRevert(clusterId, number, await localeOf(actor)),
    forApi: (back) => (back.way === 'nodes' ? back : { way: back.way, input: back.change }),
  }),
  discardRevision: request({
    ...write,
    path: `${revision}/discard`,
    summary: 'Discard a failed revision',
    audit: 'config.discard',
    input: RevisionInput,
    run: ({ clusterId, number }, actor) => discardRevision(clusterId, number, actor),
  }),
};
