'use client'
import { routes } from '@/app/_client/api'
import { useQuery } from '@/app/_client/use-query'
import { TextLink } from '@/app/_ui/controls/text-link'
import { DemoCard } from './demo-card'
import { TemplateGallery } from './template-gallery'
import { templateTexts, workflowTexts } from './texts'

const texts = workflowTexts.welcome

/** One template for each of the usual jobs: a price, other data, a payment and an alert. */
const FIRST_TEMPLATES = ['eth-usd-demo', 'http-json-feed', 'pay-list', 'liquidation-alert']

/** What an installation without workflows shows: the demo, and a few templates. */
export function Welcome() {
  const query = useQuery(routes.listTemplates, {})
  const all = query.state === 'ready' ? query.data.templates : []
  const templates = FIRST_TEMPLATES.flatMap((first) => all.filter(({ slug }) => slug === first))
  return (
    <>
      <DemoCard />
      {templates.length > 0 && (
        <section className="mt-4 flex flex-col gap-3">
          <div className="flex items-baseline justify-between gap-4">
            <h2 className="font-strong text-md">{texts.templates}</h2>
            <TextLink href="/templates">{texts.allTemplates(all.length)}</TextLink>
          </div>
          <TemplateGallery label={templateTexts.title} templates={templates} />
        </section>
      )}
    </>
  )
}
