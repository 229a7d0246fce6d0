import PQueue from 'p-queue';

/** Limits the number of requests in flight. It narrows when the storage is overloaded, and widens again slowly. */
export class RequestWindow {
  private readonly queue: PQueue;
  private width: number;

  constructor(private readonly widest: number) {
    this.width = widest;
    this.queue = new PQueue({ concurrency: widest });
  }

  narrow(): void {
    this.resize(this.width / 2);
  }

  async run<T>(request: () => Promise<T>): Promise<T> {
    const result = await this.queue.add(request);
    this.resize(this.width + 0.05);
    return result;
  }

  private resize(width: number): void {
    this.width = Math.max(1, Math.min(this.widest, width));
    this.queue.concurrency = Math.floor(this.width);
  }
}
