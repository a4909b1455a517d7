/** Next.js calls this once, before the server takes a request. */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME === 'nodejs') {
    const { watchRequests } = await import('./app/_server/monitoring/watch-requests')
    await watchRequests()
    const { releaseMemoryWhenIdle } = await import('./engine/start/idle-memory')
    if (process.env.NODE_ENV === 'production') releaseMemoryWhenIdle('waiting')
  }
}
