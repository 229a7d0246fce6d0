import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { wrap } from './wrap';

const odd = `printf '%s|' "it's" 'a!b' 'c\\n\\\\0101' '$HOME' "控制" \`echo x\`\necho "two
lines"`;

test.each(['plain', 'sudo', 'sudo-password'] as const)(
  'a wrapped command contains no characters that csh or fish would misread (%s)',
  (as) => {
    const line = wrap(odd, { nonce: 'deck-1', as, watch: true });
    expect(line).not.toMatch(/[\n!]|\\(?!0[0-7]{3})/);
    expect(line.match(/'/g)).toHaveLength(4);
  },
);

test.each([true, false])(
  'a wrapped command produces the same output as the original (watched: %s)',
  (watch) => {
    const line = wrap(odd, { nonce: 'deck-1', as: 'plain', watch });
    const [announcement, ...output] = execFileSync('sh', ['-c', line], { encoding: 'utf8' }).split('\n');
    expect(announcement).toMatch(/^deck-1 \d+ \d+ \d+$/);
    expect(output.join('\n')).toBe(execFileSync('sh', ['-c', odd], { encoding: 'utf8' }));
  },
);
