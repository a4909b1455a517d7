import { loadServer } from '@/app/_server/load-server'

export const dynamic = 'force-dynamic'

/** The whole API is one route of Next.js. app/_server/api/router.ts finds the operation. */
async function serve(request: Request, { params }: { params: Promise<{ path: string[] }> }): Promise<Response> {
  const { serveApi } = await (await loadServer()).loadApi()
  return serveApi(request, (await params).path)
}

export { serve as DELETE, serve as GET, serve as HEAD, serve as OPTIONS, serve as PATCH, serve as POST, serve as PUT }
