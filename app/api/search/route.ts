import { SearchInput, search } from '@/lib/entry/search/search';
import { defineRoute } from '@/lib/identity/auth/route';

export const GET = defineRoute('viewer', SearchInput, (input, { user }) => search(input, user.access), {
  on: 'any',
});
