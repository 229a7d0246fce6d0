// Scores the record in the given file, which may still be growing.
import { readFileSync } from 'node:fs';
import { HEADER, report } from './report';

const lines = readFileSync(process.argv[2] ?? 0, 'utf8')
  .split('\n')
  .slice(0, -1);
process.stdout.write(HEADER + report(lines.map((line) => JSON.parse(line))));
