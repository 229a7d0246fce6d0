import { expect, test } from 'vitest';
import { lossyLines } from './findings';

test('a value that the leader returned with garbled characters is an error, so it is not saved back', () => {
  const text = 'startup=/opt/启动.dos\npostStart=/opt/\ufffd\ufffd.dos\n';
  expect(lossyLines({ key: 'cluster.cfg', base: '', text })).toMatchObject([{ severity: 'error', line: 2 }]);
});
