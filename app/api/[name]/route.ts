import { handleConsole } from '@/lib/entry/api/console';

// lib/entry/api/requests.ts lists the requests.
export const GET = handleConsole;
export const POST = handleConsole;
