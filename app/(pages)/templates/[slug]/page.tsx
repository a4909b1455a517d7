import type { Metadata } from 'next'
import { headers } from 'next/headers'
import { Suspense } from 'react'
import { checkForm } from '../../../_form/check-form'
import { graphOfTemplate } from '../../../_form/fill-template'
import { FormPage } from '../../../_form/form-page'
import { formTexts } from '../../../_form/texts'
import type { InitialCheck } from '../../../_form/use-form-check'
import { catalogue } from '../../../_server/catalogue'
import { templateToShow } from '../../../_server/templates/template-to-show'
import { PageSkeleton } from '../../../_ui/skeleton'

export const metadata: Metadata = { title: formTexts.title }

export default async function Page({ params }: { params: Promise<{ slug: string }> }) {
  const { slug } = await params
  return (
    <Suspense fallback={<PageSkeleton />}>
      <CheckedForm slug={slug} />
    </Suspense>
  )
}

/** Checks the template’s defaults here, so that the form and its first dry run do not wait for the compiler to load. */
async function CheckedForm({ slug }: { slug: string }) {
  const source = await templateToShow(slug, { headers: await headers() })
  if (!source) return <FormPage slug={slug} />
  const template = graphOfTemplate(source)
  const initial: InitialCheck = { template, check: checkForm(template, template, catalogue, source.isPublished) }
  return <FormPage slug={slug} initialJson={JSON.stringify(initial)} />
}
