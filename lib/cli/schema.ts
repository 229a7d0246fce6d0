import { clusterFileSchema } from '@/lib/operations/deploy/file/schema';

export async function printSchema(): Promise<number> {
  process.stdout.write(`${JSON.stringify(clusterFileSchema(), null, 2)}\n`);
  return 0;
}
