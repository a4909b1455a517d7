import { TriangleAlert } from 'lucide-react'
import type { ReactNode } from 'react'

/** A warning that the user should read before they go on. */
export function Caution({ children }: { children: ReactNode }) {
  return (
    <p className="flex gap-2 rounded-2 bg-warn-soft px-2 py-1 text-xs">
      <TriangleAlert size={13} aria-hidden="true" className="mt-0.5 shrink-0 text-warn" />
      <span className="wrap-anywhere min-w-0">{children}</span>
    </p>
  )
}
