import { loadPageData } from '@/app/_server/load-server'

export const GET = async (): Promise<Response> => (await loadPageData()).serveDocsIndex()
