import { handleConsole } from '@/lib/api/console';

// lib/api/requests.ts lists the requests.
export const GET = handleConsole;
export const POST = handleConsole;
