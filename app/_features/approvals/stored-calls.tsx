import type { RetryPreview } from '@/app/_schemas'
import { approvalTexts } from './texts'

const texts = approvalTexts.storedCalls

/** The calls that a retry signs again, in full. */
export function StoredCalls({ calls }: Pick<RetryPreview, 'calls'>) {
  const numbered = calls.map((call, position) => ({ ...call, position }))
  return (
    <ul aria-label={texts.list} className="max-h-80 overflow-y-auto rounded-2 border border-line text-xs">
      {numbered.map(({ id, summary, position }) => (
        <li key={position} className="wrap-anywhere border-line border-t px-3 py-2 first:border-t-0">
          {id !== null && <p className="font-strong">{texts.id(id)}</p>}
          <p className="figures">{summary}</p>
        </li>
      ))}
    </ul>
  )
}
