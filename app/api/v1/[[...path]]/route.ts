import { handleApi } from '@/lib/api/handle';

// lib/api/requests.ts lists the routes. Every method goes there, so that every error has the same shape.
export const GET = handleApi;
export const POST = handleApi;
export const PUT = handleApi;
export const PATCH = handleApi;
export const DELETE = handleApi;
