/** Next.js calls this once, before the server takes a request. */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME === 'nodejs') {
    const { loadServer } = await import('./app/_server/load-server')
    await (await loadServer()).prepareProcess()
  }
}
