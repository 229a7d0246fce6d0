import { undetermined } from '@/lib/core/undetermined';

/** Collects why a review's queries failed, for the findings about what is unknown. */
export class FailedQueries {
  private readonly lines = new Set<string>();

  /** For `catch`. */
  readonly note = (error: unknown): undefined => {
    const { because, seen = '' } = undetermined(error);
    this.lines.add(`${because.en} ${seen.slice(0, 300)}`.trim());
    return undefined;
  };

  facts(): { unanswered?: string } {
    return this.lines.size > 0 ? { unanswered: [...this.lines].slice(0, 10).join('\n') } : {};
  }
}
