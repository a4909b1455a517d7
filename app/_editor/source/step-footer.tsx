import type { ReactNode } from 'react'

/** The bar with the buttons of a confirmation, which stays in view. */
export function StepFooter({ children }: { children: ReactNode }) {
  return (
    <footer className="sticky -bottom-5 -mx-5 mt-auto -mb-5 flex shrink-0 flex-wrap items-center justify-end gap-2 border-line border-t bg-raised px-5 py-3 max-sm:-bottom-3 max-sm:-mx-3 max-sm:-mb-3 max-sm:px-3">
      {children}
    </footer>
  )
}
