import 'server-only';
import { Gauge, Registry } from 'prom-client';
import { type JobState, jobStates } from './scheduler';

const seconds = (at: Date | undefined): number => Math.floor((at?.getTime() ?? 0) / 1000);

/** Returns the state of every background job as Prometheus text. The label is `name`, because Prometheus sets `job` itself. */
export async function jobMetricsText(): Promise<string> {
  const register = new Registry();
  const jobs = jobStates();
  const add = (name: string, help: string, read: (job: JobState) => number): void => {
    const gauge = new Gauge({ name, help, labelNames: ['name'], registers: [register] });
    for (const job of jobs) gauge.set({ name: job.name }, read(job));
  };
  add('deck_job_failing', '1 while a background job keeps failing or hangs.', ({ health }) =>
    Number(health === 'failing'),
  );
  add('deck_job_consecutive_failures', 'Failures since the job last succeeded.', ({ failures }) => failures);
  add(
    'deck_job_last_success_timestamp_seconds',
    'Time of the last success, or 0 if there was none since Deck started.',
    ({ lastSuccessAt }) => seconds(lastSuccessAt),
  );
  add(
    'deck_job_last_error_timestamp_seconds',
    'Time of the last error, or 0 if there was none since Deck started.',
    ({ lastError }) => seconds(lastError?.at),
  );
  return `${await register.metrics()}\n`;
}
