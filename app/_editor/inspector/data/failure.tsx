import type { Fix } from '@/engine/core'
import { FixButtons } from '../fix-buttons'

/** Why a brick failed, with its fixes. */
export function Failure({ message, remedy, fixes = [] }: { message: string; remedy: string; fixes: readonly Fix[] | undefined }) {
  return (
    <div className="mb-2 rounded-2 bg-bad-soft px-2.5 py-2 text-xs">
      <p className="whitespace-pre-wrap">
        {message.split('\n')[0]} {remedy}
      </p>
      <FixButtons fixes={fixes} className="mt-1.5" />
    </div>
  )
}
