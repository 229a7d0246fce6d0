/** Limits the number of requests in flight. It narrows when the storage is overloaded, and widens again slowly. */
export class RequestWindow {
  private width: number;
  private running = 0;
  private readonly waiting: (() => void)[] = [];

  constructor(private readonly widest: number) {
    this.width = widest;
  }

  narrow(): void {
    this.width = Math.max(1, this.width / 2);
  }

  async run<T>(request: () => Promise<T>): Promise<T> {
    while (this.running + 1 > this.width) await new Promise<void>((wake) => this.waiting.push(wake));
    this.running++;
    try {
      const result = await request();
      this.width = Math.min(this.widest, this.width + 0.05);
      return result;
    } finally {
      this.running--;
      for (const wake of this.waiting.splice(0)) wake();
    }
  }
}
