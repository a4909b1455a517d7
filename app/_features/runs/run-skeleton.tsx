import { Skeleton } from '@/app/_ui/display/skeleton'
import { PageBody } from '@/app/_ui/layout/page-body'
import { uiTexts } from '@/app/_ui/texts'

/** A placeholder with the layout of the run page. */
export function RunSkeleton() {
  return (
    <PageBody>
      <div role="status" aria-label={uiTexts.loading} className="flex flex-col gap-2">
        <Skeleton className="h-4 w-48" />
        <Skeleton className="h-7 w-40" />
      </div>
      <Skeleton className="h-16 w-72" />
      <Skeleton className="h-128 w-full" />
    </PageBody>
  )
}
