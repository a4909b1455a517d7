import type { Metadata } from 'next'
import { Suspense } from 'react'
import { FormPage } from '../../../_form/form-page'
import { formTexts } from '../../../_form/texts'
import { PageSkeleton } from '../../../_ui/skeleton'

export const metadata: Metadata = { title: formTexts.title }

export default async function Page({ params }: { params: Promise<{ slug: string }> }) {
  const { slug } = await params
  return (
    <Suspense fallback={<PageSkeleton />}>
      <FormPage slug={slug} />
    </Suspense>
  )
}
