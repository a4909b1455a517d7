import type { Metadata } from 'next'
import { loadPageData } from '../../_server/load-server'
import { TemplatesPage } from '../../_workflows/templates-page'
import { templateTexts } from '../../_workflows/texts'

export const metadata: Metadata = { title: templateTexts.title, description: templateTexts.lead }

export const dynamic = 'force-dynamic'

export default async function Page() {
  const { brickRoles } = await loadPageData()
  return <TemplatesPage roles={brickRoles} />
}
