import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { type Cell, keyOf, type Outcome, type Results } from './cells.ts';

export interface Kept {
  /** Keys of the stages, in order. */
  stages: string[];
  /** Keys of the rollback's stages, in order. */
  backStages: string[];
  /** Remote calls per step, by action. A fault during a step is injected after half of them. */
  calls: Record<string, number>;
  versions: [string, string];
  hosts: number;
  results: Results;
}

const empty: Kept = { stages: [], backStages: [], calls: {}, versions: ['', ''], hosts: 0, results: {} };

/** Saves the results so far in a file, so that the work can be done in batches, even in parallel. */
export class Store {
  readonly kept: Kept;

  constructor(private readonly file: string) {
    this.kept = this.read();
  }

  note(cell: Cell, outcome: Outcome): void {
    this.kept.results[keyOf(cell)] = outcome;
    this.save();
  }

  save(): void {
    this.kept.results = { ...this.read().results, ...this.kept.results };
    mkdirSync(path.dirname(this.file), { recursive: true });
    writeFileSync(`${this.file}.part`, JSON.stringify(this.kept, null, 1));
    renameSync(`${this.file}.part`, this.file);
  }

  private read(): Kept {
    return existsSync(this.file)
      ? (JSON.parse(readFileSync(this.file, 'utf8')) as Kept)
      : structuredClone(empty);
  }
}
