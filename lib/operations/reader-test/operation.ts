import 'server-only';
import { z } from 'zod';
import { readerStages, testReaders } from '@/lib/cluster/compatibility/readers/action';
import { findingOf } from '@/lib/core/errors/errors';
import type { Finding } from '@/lib/core/findings/finding';
import { to } from '@/lib/runs/result';
import type { Operation } from '../operation';
import { storageOf } from '../replicas/health/snapshot';
import { unseenNodeFindings, unseenNodes } from '../replicas/health/unseen-nodes';

const Input = z.object({ clusterId: z.string().max(64) });

/** Repeats the test of Deck's readers at a user's request. */
export const readerTest: Operation<z.infer<typeof Input>, Finding[]> = {
  kind: 'test-readers',
  policy: { effect: 'none', resumeAfter: ['none', 'start-stop'] },
  help: {
    summary: {
      en: 'Test how Deck reads the server’s replies, on a scratch table',
      zh: '在临时表上测试 Deck 对服务器返回结果的解读',
    },
    notes: 'The result is in the compatibility report.',
  },
  example: {},
  outcome: {
    changes: { en: 'Deck creates a small scratch database.', zh: 'Deck 创建一个小型临时库。' },
    back: { en: 'Not needed: Deck drops it again.', zh: '无需撤销，Deck 会将其删除。' },
  },
  clientEffect: 'from-plan',
  result: {
    text: { en: 'The test of Deck’s readers is complete.', zh: '读取项测试已完成。' },
    links: [to.compatibility],
  },
  family: 'none',
  actions: [testReaders],
  input: Input,
  title: ({ cluster: { name } }) => ({
    en: `Test Deck’s readers on ${name}`,
    zh: `在 ${name} 上测试 Deck 的读取项`,
  }),
  gatherFacts: (cluster) =>
    unseenNodes(storageOf(cluster)).then(unseenNodeFindings, (error: unknown) => [findingOf(error)]),
  validate: ({ facts }) => facts,
  plan: ({ cluster }) => readerStages(cluster.id, cluster, 'request'),
};
