// @needs hosts=0
import { expect, onTestFinished, test } from 'vitest';
import { queueReport } from '@/lib/platform/announcements/announce';
import { db } from '@/lib/platform/db/client';
import { httpSink } from '@/lib/testing/alerts/http-sink';
import { addWebhook } from '@/lib/testing/alerts/story';
import { newCluster } from '@/lib/testing/runs/database';
import { withDatabase } from '@/lib/testing/runs/with-database';
import { deliverDue } from './deliver';

withDatabase();

test('reports that are due together share messages, each whole and with its link', async () => {
  const start = Date.now();
  const second = (count: number) => new Date(start + count * 1000);
  const clusterId = await newCluster();
  await db().cluster.updateMany({ data: { deployedAt: new Date() } });
  const sink = await httpSink();
  onTestFinished(sink.close);
  sink.answer = (response) => void response.end('{"errcode":0}');
  const id = await addWebhook(`${sink.url}?${clusterId}`, 'wecom');
  const message = { en: 'x'.repeat(600), zh: '' };
  await db().reportSchedule.create({ data: { clusterId, settings: {}, dueAt: second(-1) } });
  for (const path of ['/r1', '/r2', '/r3'])
    await queueReport(db(), id, { event: 'health.report', title: { en: 'Report', zh: '' }, message, path });
  await deliverDue(second(100));
  expect(sink.posted).toEqual([]);
  await db().reportSchedule.deleteMany();
  for (const at of [110, 120]) await deliverDue(second(at));
  expect(sink.posted.map(({ body }) => body.match(/x{600}(\\n)+http[^\\]+\/r\d/g)?.length)).toEqual([2, 1]);
});
