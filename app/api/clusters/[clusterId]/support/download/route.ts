import { webStream } from '@/lib/core/http/web-stream';
import { bundleZip } from '@/lib/health/support/bundles';
import { BundleKey } from '@/lib/health/support/schemas';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute('operator', BundleKey, async (key, { actor }) => {
  const { name, body } = await bundleZip(key, actor);
  return new Response(webStream(body), {
    headers: { 'Content-Type': 'application/zip', 'Content-Disposition': `attachment; filename="${name}"` },
  });
});
