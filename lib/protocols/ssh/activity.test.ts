import { expect, test } from 'vitest';
import { ActivityReader } from './activity';

test('reports leave the error output wherever it is split, and only a change is progress', () => {
  const stream = Buffer.from('错\x1en 5 1\n误\n\x1en 5 1\n\x1eother\n\x1en 8 4\nend');
  for (let at = 0; at <= stream.length; at++) {
    const progress = [];
    const reader = new ActivityReader('n', (bytes) => progress.push(bytes));
    const own = Buffer.concat([reader.read(stream.subarray(0, at)), reader.read(stream.subarray(at))]);
    expect(`${own}`).toBe('错误\n\x1eother\nend');
    expect(progress).toEqual([1, 4]);
  }
});
