import { expect, test } from 'vitest';
import { diagnose } from './diagnose';

test.each([
  'Killed',
  '已杀死',
  '[1]+  Killed                  nohup ./dolphindb -console 0',
  'startAgent.sh: line 4: 20817 Killed                  ./../dolphindb -mode agent',
  'startAgent.sh: 行 4: 20817 已杀死               ./../dolphindb -mode agent',
])('recognises a shell’s report of a killed node: %s', (line) => {
  expect(diagnose(line)?.code).toBe('START-KILLED');
});

test.each(['Killed 3 idle sessions', 'run.sh: line 4: 20817 Killed                  sleep 5'])(
  'ignores other uses of “Killed”: %s',
  (line) => {
    expect(diagnose(line)).toBeUndefined();
  },
);
