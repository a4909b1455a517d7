import { Skeleton } from '@/app/_ui/display/skeleton'
import { uiTexts } from '@/app/_ui/texts'
import { gridClass } from './card-frame'

const range = (length: number) => Array.from({ length }, (_, index) => index)

/** A placeholder for the workflows’ cards. */
export function GallerySkeleton() {
  return (
    <div role="status" aria-label={uiTexts.loading} className={gridClass(false)}>
      {range(8).map((card) => (
        <div key={card} className="flex flex-col rounded-3 border border-line bg-raised">
          <div className="dotted h-24 border-line border-b sm:h-34" />
          <div className="flex flex-col gap-1 p-4 pt-3">
            <Skeleton className="my-0.5 h-4 w-1/2" />
            <Skeleton className="mt-1 h-3 w-4/5" />
            <Skeleton className="mt-1 mb-1.5 h-3 w-3/5" />
            <span className="mt-auto flex min-h-control-sm items-center pt-2">
              <Skeleton className="h-3 w-1/3" />
            </span>
          </div>
        </div>
      ))}
    </div>
  )
}

/** A placeholder for the groups of templates. */
export function TemplateGroupsSkeleton() {
  return (
    <div role="status" aria-label={uiTexts.loading} className="flex flex-col gap-5">
      {range(4).map((group) => (
        <div key={group} className="flex flex-col gap-2">
          <Skeleton className="my-1 h-4 w-48" />
          <div className={gridClass(true)}>
            {range(4).map((card) => (
              <div key={card} className="flex flex-col gap-2 rounded-3 border border-line bg-raised p-3">
                <Skeleton className="size-6.5" />
                <Skeleton className="my-0.5 h-4 w-1/2" />
                <Skeleton className="mb-0.5 h-3 w-4/5" />
              </div>
            ))}
          </div>
        </div>
      ))}
    </div>
  )
}
