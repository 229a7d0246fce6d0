import { z } from 'zod';
import { finding } from '@/lib/core/findings/make-finding';
import type { Operation } from '@/lib/operations/operation';
import { to } from '@/lib/runs/result';
import { MINUTE, stage, stepOn } from '@/lib/runs/steps';
import { writeNote } from './write-note';

const Input = z.object({ clusterId: z.string().max(64), text: z.string().max(200) });

const leave = { en: 'Leave a note on every host', zh: '在每台主机上留言' };

const empty = finding.error('NOTE-EMPTY', {
  en: 'The note is empty.',
  zh: '留言为空。',
  remedy: { en: 'Type the text of the note.', zh: '请输入留言内容。' },
});

/** Leaves a notice for anyone who signs in to one of the cluster's hosts. */
export const note: Operation<z.infer<typeof Input>, undefined> = {
  kind: 'leave-note',
  policy: { effect: 'none', resumeAfter: ['none'] },
  help: { summary: leave, notes: '`text` replaces any earlier note.' },
  example: { text: 'Back at noon' },
  outcome: {
    changes: { en: 'Each host gets a file named NOTE.', zh: '在每台主机上写入 NOTE 文件。' },
    back: { en: 'Delete the file.', zh: '删除该文件。' },
  },
  clientEffect: 'from-plan',
  result: { text: { en: 'The note is on every host.', zh: '已在每台主机上留言。' }, links: [to.overview] },
  family: 'none',
  actions: [writeNote],
  input: Input,
  title: ({ cluster: { name } }) => ({
    en: `Leave a note on the hosts of ${name}`,
    zh: `在 ${name} 的主机上留言`,
  }),
  gatherFacts: async () => undefined,
  validate: ({ input }) => (input.text.trim() ? [] : [empty]),
  plan: ({ cluster, input: { text } }) => [
    stage(
      'note',
      leave,
      cluster.installations.map((at) =>
        stepOn(at, writeNote, leave, { path: `${at.dir}/NOTE`, text: text.trim() }, MINUTE),
      ),
    ),
  ],
};
