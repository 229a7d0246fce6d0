import { expect, test } from 'vitest';
import { now, scene, status } from '@/lib/testing/alerts/observations';
import { checks } from './list';

const first = { node: 'd1', id: 'csi300', text: '', error: 'no such table', at: now - 1 };
const withFailure = (other: object) =>
  checks['job-failed'].judge(
    scene(status([]), {}, { failedJobs: [first, { ...first, at: now, ...other }] }),
    {
      threshold: 24,
    },
  );

test.each([{ id: 'csi500' }, { id: 'csi600519' }, { node: 'd2' }, { text: 'Settlement' }])(
  'a job that differs in %j does not hide the first',
  (other) => {
    const [{ subject, names, message }] = withFailure(other);
    expect([subject, names.length]).toEqual(['csi', 2]);
    expect(message.en).toContain('Also failed: csi300 (d1)');
  },
);

test.each(['csi30020300115', 'csi300203001150001'])('%s is another run of the same job', (id) => {
  expect(withFailure({ id })).toMatchObject([{ names: ['csi300 (d1)'] }]);
});
