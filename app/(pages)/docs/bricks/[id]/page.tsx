import type { Metadata } from 'next'
import { notFound } from 'next/navigation'
import { getBrick } from '@/app/_server/docs/bricks'
import { brickSample } from '@/app/_server/dry-runs/brick-sample'
import { bricks } from '@/bricks'
import { BrickFacts } from '../../../../_brick-docs/brick-facts'
import { Failures } from '../../../../_brick-docs/failures'
import { GraphFileFacts } from '../../../../_brick-docs/graph-file-facts'
import { brickDocsTexts as texts } from '../../../../_brick-docs/texts'
import { TryIt } from '../../../../_brick-docs/try-it'
import { BrickTile } from '../../../../_marks/brick-icon'
import { Badge } from '../../../../_ui/badge'
import { MarkdownView } from '../../../../_ui/markdown-view'
import { PageBody } from '../../../../_ui/page-body'
import { PageHeader } from '../../../../_ui/page-header'

interface Props {
  params: Promise<{ id: string }>
}

/** Every brick's page is made once: what it says changes only with the installation. */
export const generateStaticParams = () => bricks.map(({ id }) => ({ id }))
export const dynamicParams = false

export async function generateMetadata({ params }: Props): Promise<Metadata> {
  const { id } = await params
  const brick = bricks.find((candidate) => candidate.id === id)
  return brick ? { title: brick.title, description: brick.summary } : {}
}

export default async function Page({ params }: Props) {
  const { id } = await params
  const definition = bricks.find((brick) => brick.id === id)
  if (!definition) notFound()
  const sample = await brickSample(definition)
  const brick = await getBrick({ params: { id }, query: undefined, body: undefined })
  return (
    <PageBody facts={<BrickFacts brick={brick} />}>
      <PageHeader
        crumbs={[{ label: texts.docs, href: '/docs' }, { label: texts.title, href: '/docs/bricks' }, { label: brick.title }]}
        title={
          <span className="flex items-center gap-3">
            <BrickTile name={brick.icon} />
            {brick.title}
          </span>
        }
        badge={<Badge>{texts.kinds[brick.kind].title}</Badge>}
        // Its help begins with it.
        {...(brick.readme === '' ? { text: brick.summary } : {})}
      />
      <TryIt id={brick.id} sample={sample} />
      {brick.readme !== '' && <MarkdownView text={brick.readme} wide />}
      <Failures codes={brick.codes.filter(({ code }) => !brick.readme.includes(`\`${code}\``))} />
      <GraphFileFacts brick={brick} />
    </PageBody>
  )
}
