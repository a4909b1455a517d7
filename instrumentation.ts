/** Next.js calls this once, before the server takes a request. */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME === 'nodejs') await (await import('./app/_server/monitoring/watch-requests')).watchRequests()
}
